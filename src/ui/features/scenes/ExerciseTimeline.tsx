import { Timeline } from "./Timeline.tsx";
import { ForecastMark, MoveMark } from "./TimelineMarks.tsx";
import { useAttemptEvents } from "./use-attempt-events.ts";
import { useLessonPlayer } from "./use-lesson-player.ts";

/** An exercise's timeline, on which the forecast and the learner's moves are marked. */
export function ExerciseTimeline() {
  const player = useLessonPlayer();
  const attempt = useAttemptEvents();
  if (!attempt) return null;
  const { began, exercise, forecast, moves } = attempt;
  return (
    <Timeline
      from={began}
      // An attempt is over just after its last moment.
      to={exercise.ends + 1}
      seek={(time) => player.exercise!.seek(time)}
      events={forecast.map(({ at, state, number, text }) => ({
        at,
        title: text,
        mark: <ForecastMark state={state} number={number} />,
      }))}
      moves={moves.map(({ at, type }) => ({ at, mark: <MoveMark type={type} /> }))}
    />
  );
}

import { Timeline } from "./Timeline.tsx";
import { EffectMark, ForecastMark, MoveMark } from "./TimelineMarks.tsx";
import { useAttemptEvents } from "./use-attempt-events.ts";
import { useIsChildTrack, useLessonPlayer } from "./use-lesson-player.ts";
import { useMoveEffects } from "./use-move-effects.ts";

type Attempt = NonNullable<ReturnType<typeof useAttemptEvents>>;

/** An exercise's timeline, which marks the forecast, the learner's moves, and the messages that those moves cause. */
export function ExerciseTimeline() {
  const attempt = useAttemptEvents();
  return attempt && <AttemptTimeline {...attempt} />;
}

function AttemptTimeline({ began, exercise, forecast, moves }: Attempt) {
  const player = useLessonPlayer();
  const effects = useMoveEffects(exercise, moves);
  // The title doesn't say which message it is, because that could give away the outcome.
  const title = useIsChildTrack()
    ? "Something new is on its way here."
    : "Because of your move, a new message is in flight here.";
  const events = [
    ...forecast.map(({ at, state, number, text }) => ({
      at,
      title: text,
      mark: <ForecastMark state={state} number={number} />,
    })),
    ...effects.map((at) => ({ at, title, mark: <EffectMark /> })),
  ];
  return (
    <Timeline
      from={began}
      // An attempt is over just after its last moment.
      to={exercise.ends + 1}
      seek={(time) => player.exercise!.seek(time)}
      events={events.toSorted((a, b) => a.at - b.at)}
      moves={moves.map(({ at, type }) => ({ at, mark: <MoveMark type={type} /> }))}
    />
  );
}

import { Flag } from "lucide-react";
import { useTimeSlider } from "../playback/use-time-slider.ts";
import { seconds, spoken } from "../times.ts";
import styles from "./ExerciseTimeline.module.css";
import { ForecastMark, MoveMark } from "./TimelineMarks.tsx";
import { useAttemptEvents } from "./use-attempt-events.ts";
import { useLessonPlayer } from "./use-lesson-player.ts";

/** An exercise's clock and timeline. The learner can drag the playhead, and the forecast and their moves are marked. */
export function ExerciseTimeline() {
  const player = useLessonPlayer();
  const attempt = useAttemptEvents();
  const from = attempt?.began ?? 0;
  // An attempt is over just after its last moment.
  const to = (attempt?.exercise.ends ?? 0) + 1;
  const slider = useTimeSlider({ from, to, seek: (time) => player.exercise.seek(time) });
  if (!attempt) return null;
  const { time, forecast, moves } = attempt;
  const left = (at: number): string => `${100 * Math.min(1, (at - from) / (to - from))}%`;
  return (
    <div className={styles.timeline}>
      <span role="timer" aria-label="Simulated time">
        {seconds(time, to - from < 5_000_000 ? 2 : 1)}
      </span>
      <div
        role="slider"
        tabIndex={0}
        aria-label="Time"
        aria-valuemin={Math.round(from / 1_000)}
        aria-valuemax={Math.round(to / 1_000)}
        aria-valuenow={Math.round(Math.min(time, to) / 1_000)}
        aria-valuetext={spoken(time)}
        className={styles.slider}
        {...slider}
      >
        <span className={styles.played} style={{ width: left(time) }} />
        {forecast.map(({ at, state, text }, i) => (
          <span key={i} className={styles.place} style={{ left: left(at) }} title={text}>
            <ForecastMark state={state} />
          </span>
        ))}
        {moves.map(({ at, type }, i) => (
          <span key={i} className={styles.place} style={{ left: left(at) }}>
            <MoveMark type={type} />
          </span>
        ))}
      </div>
      <Flag aria-hidden="true" />
    </div>
  );
}

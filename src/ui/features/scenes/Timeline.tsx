import { Flag } from "lucide-react";
import type { ReactNode } from "react";
import { useRun } from "../../components/lab-context.ts";
import { useTimeSlider } from "../playback/use-time-slider.ts";
import { seconds, spoken } from "../times.ts";
import { ROUNDING } from "./attempt-events.ts";
import { timeScale } from "./time-scale.ts";
import styles from "./Timeline.module.css";
import { useIsChildTrack } from "./use-lesson-player.ts";

interface Mark {
  readonly at: number;
  readonly title?: string;
  readonly mark: ReactNode;
}

/** All times are in simulated µs. */
interface TimelineProps {
  readonly from: number;
  readonly to: number;
  /** Moves the playhead. Without it, the learner can't. */
  readonly seek: ((time: number) => Promise<void>) | null;
  /** What is expected to happen, in order. The timeline stretches to keep these marks apart. */
  readonly events?: readonly Mark[];
  /** What the learner has done. */
  readonly moves?: readonly Mark[];
}

const percent = (place: number): string => `${100 * place}%`;

/** The clock and timeline of an exercise or a round, with a playhead that the learner can drag. */
export function Timeline({ from, to, seek, events = [], moves = [] }: TimelineProps) {
  const time = useRun((run) => run.time);
  const isChild = useIsChildTrack();
  const times = events.map(({ at }) => at);
  const { places, placeOf, timeAt } = timeScale(from, to, times);
  const marks = times.map((at, i) => ({ place: places[i]!, time: at + ROUNDING }));
  const slider = useTimeSlider({ from, timeAt, marks, seek: async (wanted) => seek?.(wanted) });
  return (
    <div className={styles.timeline}>
      {!isChild && (
        <span role="timer" aria-label="Simulated time">
          {seconds(time, to - from < 5_000_000 ? 2 : 1)}
        </span>
      )}
      <div
        role="slider"
        tabIndex={0}
        aria-label="Time"
        aria-disabled={!seek || undefined}
        aria-valuemin={Math.round(from / 1_000)}
        aria-valuemax={Math.round(to / 1_000)}
        aria-valuenow={Math.round(Math.min(time, to) / 1_000)}
        aria-valuetext={spoken(time)}
        className={styles.slider}
        {...(seek && slider)}
      >
        <span className={styles.played} style={{ width: percent(placeOf(time)) }} />
        {events.map(({ title, mark }, i) => (
          <span
            key={i}
            className={styles.place}
            style={{ left: percent(places[i]!) }}
            title={title}
          >
            {mark}
          </span>
        ))}
        {moves.map(({ at, mark }, i) => (
          <span key={i} data-pin className={styles.pin} style={{ left: percent(placeOf(at)) }}>
            {mark}
          </span>
        ))}
      </div>
      <Flag aria-hidden="true" />
    </div>
  );
}

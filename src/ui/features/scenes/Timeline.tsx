import { Flag } from "lucide-react";
import type { ReactNode } from "react";
import { useRun } from "../../components/lab-context.ts";
import { useTimeSlider } from "../playback/use-time-slider.ts";
import { seconds, spoken } from "../times.ts";
import styles from "./Timeline.module.css";

/** All times are in simulated µs. */
interface TimelineProps {
  readonly from: number;
  readonly to: number;
  /** Moves the playhead. Without it, the learner can't. */
  readonly seek: ((time: number) => Promise<void>) | null;
  readonly marks?: readonly {
    readonly at: number;
    readonly title?: string;
    readonly mark: ReactNode;
  }[];
}

/** The clock and timeline of an exercise or a round, with a playhead that the learner can drag. */
export function Timeline({ from, to, seek, marks = [] }: TimelineProps) {
  const time = useRun((run) => run.time);
  const slider = useTimeSlider({ from, to, seek: async (wanted) => seek?.(wanted) });
  const left = (at: number): string =>
    `${100 * Math.max(0, Math.min(1, (at - from) / (to - from)))}%`;
  return (
    <div className={styles.timeline}>
      <span role="timer" aria-label="Simulated time">
        {seconds(time, to - from < 5_000_000 ? 2 : 1)}
      </span>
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
        <span className={styles.played} style={{ width: left(time) }} />
        {marks.map(({ at, title, mark }, i) => (
          <span key={i} className={styles.place} style={{ left: left(at) }} title={title}>
            {mark}
          </span>
        ))}
      </div>
      <Flag aria-hidden="true" />
    </div>
  );
}

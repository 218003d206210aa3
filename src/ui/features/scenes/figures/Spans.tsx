import type { Color, Waterfall } from "../../../../worker/messages/frame.ts";
import { colors } from "./colors.ts";
import styles from "./Spans.module.css";

/** A span of a waterfall, with optional details. Times are in simulated µs since the chart's start. */
export type DrawnSpan = Waterfall["spans"][number] & {
  /** Colored stretches. With them, the span itself is a thin line, and they can go past its end. */
  readonly parts?: readonly (Color & { readonly start: number; readonly duration: number })[];
  /** A line of text below the bar. It takes the place of the word “error.” */
  readonly note?: string;
};

interface SpansProps {
  readonly figure: { readonly length: number; readonly spans: readonly DrawnSpan[] };
  /** Formats a duration in simulated µs. */
  readonly format?: (duration: number) => string;
}

/**
 * Draws a distributed trace as a waterfall chart, with one bar per span. Each span's name is indented under its
 * parent's name.
 */
export function Spans({ figure: { spans, length }, format = milliseconds }: SpansProps) {
  const fraction = (time: number): string => `${(100 * time) / length}%`;
  const place = (start: number, duration: number) => ({
    left: fraction(start),
    width: fraction(duration),
  });
  return (
    <ol className={styles.spans}>
      {spans.map(({ label, depth, start, duration, failed, tone = "follower", parts, note }, i) => (
        <li
          key={i}
          data-failed={failed}
          style={{
            ...colors({ tone: failed ? "traitor" : parts ? "plain" : tone }),
            ["--depth" as string]: depth,
          }}
        >
          <b className={styles.label}>{label}</b>
          <span className={styles.track}>
            <span className={parts && styles.thin} style={place(start, duration)} />
            {parts?.map((part, k) => (
              <span key={k} style={{ ...colors(part), ...place(part.start, part.duration) }} />
            ))}
          </span>
          <span className={styles.took}>
            {failed && note === undefined && <b>error </b>}
            {format(duration)}
          </span>
          {note && <small className={styles.note}>{note}</small>}
        </li>
      ))}
    </ol>
  );
}

function milliseconds(duration: number): string {
  return `${Math.round(duration / 1_000)} ms`;
}

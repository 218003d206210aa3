import type { Waterfall } from "../../../../worker/messages/frame.ts";
import { colors } from "./colors.ts";
import styles from "./Spans.module.css";

/**
 * Draws a distributed trace as a waterfall chart, with one bar per span. Each span's name is indented under its
 * parent's name.
 */
export function Spans({ figure: { spans, length } }: { readonly figure: Waterfall }) {
  const fraction = (time: number): string => `${(100 * time) / length}%`;
  return (
    <ol className={styles.spans}>
      {spans.map(({ label, depth, start, duration, failed }, i) => (
        <li key={i} style={colors({ tone: failed ? "traitor" : "follower" })}>
          <b style={{ paddingLeft: `${0.7 * depth}em` }}>{label}</b>
          <span className={styles.track}>
            <span style={{ left: fraction(start), width: fraction(duration) }} />
          </span>
          <span className={styles.took}>
            {failed && <b>error </b>}
            {Math.round(duration / 1_000)} ms
          </span>
        </li>
      ))}
    </ol>
  );
}

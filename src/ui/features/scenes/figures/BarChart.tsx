import type { Bars } from "../../../../worker/messages/frame.ts";
import styles from "./BarChart.module.css";
import { colors } from "./colors.ts";

/** Draws a `bars` figure. The style sheet reads each bar's length, and the line's position, from `--share`. */
export function BarChart({ figure }: { readonly figure: Bars }) {
  const { direction, max, bars, line } = figure;
  const share = (amount: number) => ({
    ["--share" as string]: Math.min(1, Math.max(0, amount / max)),
  });
  return (
    <div
      className={styles[direction]}
      style={{ ["--count" as string]: bars.length || 1 }}
      data-close-up
    >
      {bars.map((bar, i) => (
        <div
          key={i}
          className={styles.bar}
          style={{ ...colors(bar), ...share(bar.value), ["--index" as string]: i + 1 }}
          data-look={bar.state}
          data-severity={bar.severity}
        >
          <span className={styles.label}>{bar.label}</span>
          <span className={styles.track}>
            <i />
            {bar.text === undefined ? (
              <span className="hidden">{bar.value}</span>
            ) : (
              <b>{bar.text}</b>
            )}
          </span>
        </div>
      ))}
      {line && (
        <div className={styles.line} style={share(line.at)}>
          <b>{line.text}</b>
        </div>
      )}
    </div>
  );
}

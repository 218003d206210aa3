import { use } from "react";
import type { Timelines } from "../../../../worker/messages/frame.ts";
import { useRun } from "../../../components/lab-context.ts";
import { NamesContext } from "../../../components/names-context.ts";
import { seconds } from "../../times.ts";
import { colors, isPlain } from "./colors.ts";
import styles from "./Lines.module.css";
import { fontSizeOf, useMeasurement } from "../../../components/use-measurement.ts";
import { placeLabels } from "./span-labels.ts";
import { timeTicks } from "./time-ticks.ts";

/**
 * Draws labeled horizontal timelines, such as one per node. Bars on them show how long things such as roles or
 * operations lasted.
 */
export function Lines({ figure: { from, to, lines, stopwatch } }: { readonly figure: Timelines }) {
  const now = useRun((run) => run.time);
  const nameOf = use(NamesContext);
  const [ref, letters] = useMeasurement(characterCapacity, 40);
  const toPercent = (time: number): number =>
    (100 * (Math.min(to, Math.max(from, time)) - from)) / (to - from);
  const placed = lines.map(({ spans }) =>
    placeLabels(
      spans.map(({ text = "", ...span }) => ({
        text: nameOf(text),
        from: toPercent(span.from) / 100,
        to: toPercent(span.to ?? now) / 100,
      })),
      letters,
    ),
  );
  // Labels that don't fit on their timeline are listed once, in a legend below.
  const omitted = new Map(
    lines.flatMap(({ spans }, i) =>
      spans.flatMap((span, k) =>
        placed[i]![k] === "none" && span.text ? [[span.text, span] as const] : [],
      ),
    ),
  );
  const longest = Math.max(0, ...lines.map(({ label }) => nameOf(label).length));
  const names = `${Math.min(7, Math.max(2.93, 0.58 * longest + 0.5))}em`;
  const at = (time: number) => ({ ["--at" as string]: toPercent(time) / 100 });
  const hasNow = from <= now && now <= to;
  const isNearNow = (time: number): boolean =>
    hasNow && (letters * Math.abs(time - now)) / (to - from) < NOW_WIDTH;
  return (
    <div className={styles.chart}>
      <div
        className={styles.lines}
        style={{ ["--names" as string]: names, ["--count" as string]: lines.length }}
      >
        {lines.map(({ label, spans, marks = [] }, i) => (
          <div key={label} className={styles.line}>
            <span>{label}</span>
            <ol ref={i === 0 ? ref : undefined}>
              {spans.map((span, k) => (
                <li
                  key={`${span.from} ${span.text}`}
                  data-state={span.state}
                  data-solid={!isPlain(span) && !span.state}
                  data-words={placed[i]![k]}
                  title={`${span.text ?? ""} ${seconds(span.from)} to ${span.to === null ? "now" : seconds(span.to)}`.trim()}
                  style={{
                    left: `${toPercent(span.from)}%`,
                    width: `${toPercent(span.to ?? now) - toPercent(span.from)}%`,
                    ...colors(span),
                  }}
                >
                  <span>{span.text}</span>
                </li>
              ))}
              {marks.map((mark) => (
                <li
                  key={`${mark.at} ${mark.text}`}
                  className={styles.mark}
                  title={seconds(mark.at)}
                  style={{ left: `${toPercent(mark.at)}%`, ...colors(mark) }}
                >
                  {mark.text}
                </li>
              ))}
            </ol>
          </div>
        ))}
        <div className={styles.axis} aria-hidden="true">
          {timeTicks(from, to, letters / TICK_WIDTH, stopwatch ? from : 0).map((tick) => (
            <div key={tick.at} style={at(tick.at)}>
              {!isNearNow(tick.at) && <span>{tick.text}</span>}
            </div>
          ))}
          {hasNow && (
            <div className={styles.now} style={at(now)}>
              <span>now</span>
            </div>
          )}
        </div>
      </div>
      {omitted.size > 0 && (
        <ul className={styles.omitted} aria-hidden="true">
          {[...omitted].map(([text, span]) => (
            <li key={text} style={colors(span)}>
              {text}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

/** Measures how many characters fit across a timeline. */
function characterCapacity(line: HTMLOListElement): number {
  return line.clientWidth / (fontSizeOf(line.firstElementChild ?? line) * CHARACTER_WIDTH);
}

/** The average width of a character, in ems. */
const CHARACTER_WIDTH = 0.54;
/** The least distance between two ticks, and between a tick's label and the “now” marker, in characters. */
const TICK_WIDTH = 8;
const NOW_WIDTH = 7;

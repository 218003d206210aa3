import { useEffect, useRef, useState } from "react";
import type { TimeLines } from "../../../../worker/messages/frame.ts";
import { useRun } from "../../../components/lab-context.ts";
import { seconds } from "../../times.ts";
import { colors } from "./colors.ts";
import styles from "./Lines.module.css";
import { placeWords } from "./words.ts";

/** Draws a timeline for each label, with spans that show how long things lasted. */
export function Lines({ figure: { from, to, lines } }: { readonly figure: TimeLines }) {
  const now = useRun((run) => run.time);
  const { ref, letters } = useLetters();
  const place = (time: number): number =>
    (100 * (Math.min(to, Math.max(from, time)) - from)) / (to - from);
  const placed = lines.map(({ spans }) =>
    placeWords(
      spans.map(({ text = "", ...span }) => ({
        text,
        from: place(span.from) / 100,
        to: place(span.to ?? now) / 100,
      })),
      letters,
    ),
  );
  // Labels that don't fit on their timeline are listed once, in a legend below.
  const untold = new Map(
    lines.flatMap(({ spans }, i) =>
      spans.flatMap((span, k) =>
        placed[i]![k] === "none" && span.text ? [[span.text, span] as const] : [],
      ),
    ),
  );
  return (
    <div>
      <div className={styles.lines}>
        {lines.map(({ label, spans, marks = [] }, i) => (
          <div key={label} className={styles.line}>
            <span>{label}</span>
            <ol ref={i === 0 ? ref : undefined}>
              {spans.map((span, k) => (
                <li
                  key={`${span.from} ${span.text}`}
                  data-state={span.state}
                  data-words={placed[i]![k]}
                  title={`${span.text ?? ""} ${seconds(span.from)} to ${span.to === null ? "now" : seconds(span.to)}`.trim()}
                  style={{
                    left: `${place(span.from)}%`,
                    width: `${place(span.to ?? now) - place(span.from)}%`,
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
                  style={{ left: `${place(mark.at)}%`, ...colors(mark) }}
                >
                  {mark.text}
                </li>
              ))}
            </ol>
          </div>
        ))}
        <div className={styles.now} style={{ ["--at" as string]: `${place(now) / 100}` }} />
      </div>
      {untold.size > 0 && (
        <ul className={styles.untold} aria-hidden="true">
          {[...untold].map(([text, span]) => (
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
function useLetters() {
  const ref = useRef<HTMLOListElement>(null);
  const [letters, setLetters] = useState(40);
  useEffect(() => {
    const line = ref.current;
    if (!line) return;
    const observer = new ResizeObserver(() => {
      const size = Number.parseFloat(getComputedStyle(line.firstElementChild ?? line).fontSize);
      setLetters(line.clientWidth / (size * LETTER));
    });
    observer.observe(line);
    return () => observer.disconnect();
  }, []);
  return { ref, letters };
}

/** The average width of a character, in ems. */
const LETTER = 0.54;

import { use } from "react";
import type { Spacetime as Diagram } from "../../../../worker/messages/frame.ts";
import { useRun } from "../../../components/lab-context.ts";
import { NamesContext } from "../../../components/names-context.ts";
import { seconds } from "../../times.ts";
import { colors } from "./colors.ts";
import { overlap, placeLabels } from "./spacetime-labels.ts";
import { layOutSpacetime } from "./spacetime-layout.ts";
import styles from "./Spacetime.module.css";
import { fontSizeOf, useMeasurement } from "../../../components/use-measurement.ts";

/** The order in which processes take the theme's numbered colors, so that neighbors differ the most. */
const PALETTE = [1, 4, 2, 8, 6, 7, 5, 3];

/** Returns the room for the diagram and its font size, in CSS pixels. */
function measureRoom(element: HTMLDivElement, board: Element | null) {
  return {
    width: element.clientWidth,
    em: fontSizeOf(element),
    // A board has a fixed height, which the diagram shares with its title.
    maxHeight: board
      ? board.clientHeight - (board.firstElementChild!.clientHeight - element.clientHeight) - 2
      : Infinity,
  };
}

/** Draws a textbook-style space-time diagram of the run up to the current time. */
export function Spacetime({ figure }: { readonly figure: Diagram }) {
  const now = useRun((run) => run.time);
  const nameOf = use(NamesContext);
  const [box, { width, em, maxHeight }] = useMeasurement(measureRoom, {
    width: 0,
    em: 16,
    maxHeight: Infinity,
  });
  const { processes, events, messages } = figure;
  const layout = layOutSpacetime(figure, now, width, em, { maxHeight, nameOf });
  const labels = placeLabels(figure, layout, width, em);
  const colorOf = (node: string) =>
    colors({ epoch: PALETTE[processes.findIndex(({ id }) => id === node) % PALETTE.length]! });
  const pill = Math.min(1.7 * em, layout.height / processes.length - 1);
  const newest = layout.events.at(-1);
  // The word “time” goes above the last line's arrowhead, unless a label or a dot is there.
  const lastLine = layout.lines.at(-1)?.y ?? 0;
  const word = { x: width - 2 * em, y: lastLine - 1.4 * em, width: 2 * em, height: em };
  const isWordClear =
    !labels.some((label) => overlap(label.box, word)) &&
    !layout.events.some(({ x, y }) => y === lastLine && x > word.x - em / 2);
  return (
    <div ref={box} className={styles.spacetime} data-spacetime>
      <svg width={width} height={layout.height} aria-hidden>
        <path className={styles.cut} d={layout.cut} />
        {layout.lines.map(({ y, left, right, downs }, i) => (
          <g key={processes[i]!.id} className={styles.process} style={colorOf(processes[i]!.id)}>
            <rect y={y - pill / 2} width={left - em / 2} height={pill} rx={0.4 * em} />
            <text x={left / 2 - em / 4} y={y} dy="0.35em">
              {processes[i]!.id}
            </text>
            <line className={styles.future} x1={left} x2={width - em / 2} y1={y} y2={y} />
            <path d={`M${width} ${y}l${-0.7 * em} ${-0.35 * em}v${0.7 * em}z`} />
            <line x1={left} x2={right} y1={y} y2={y} />
            {downs.map(([from, to], k) => (
              <line key={k} className={styles.down} x1={from} x2={to} y1={y} y2={y} />
            ))}
          </g>
        ))}
        {isWordClear && (
          <text className={styles.time} x={width} y={word.y + 0.8 * em}>
            time
          </text>
        )}
        {layout.messages.map(({ start, end }, i) => {
          const { lit, lost, control, crosses, sending, arrives } = messages[i]!;
          const sent = events[sending]!.at;
          const { progress = Math.max(0, now - sent) / Math.max(1, arrives - sent) } = messages[i]!;
          const [dx, dy] = [end.x - start.x, end.y - start.y];
          const angle = (Math.atan2(dy, dx) * 180) / Math.PI;
          // Stop the message's arrow at the edge of the receive event's dot, not at its center.
          const part = Math.min(progress, 1 - (0.45 * em) / Math.hypot(dx, dy));
          const head = { x: start.x + part * dx, y: start.y + part * dy };
          return (
            <g
              key={i}
              className={styles.message}
              data-lit={lit}
              data-control={control}
              data-lost={lost}
              data-crosses={crosses}
            >
              {control ? (
                <line x1={start.x} y1={start.y} x2={head.x} y2={head.y} />
              ) : (
                <line
                  x1={start.x}
                  y1={start.y}
                  x2={end.x}
                  y2={end.y}
                  pathLength={1}
                  strokeDasharray="1 1"
                  strokeDashoffset={1 - part}
                />
              )}
              {/* The head glides only along its line, so it stays attached when the diagram scrolls. */}
              <g transform={`translate(${start.x} ${start.y}) rotate(${angle})`}>
                <path
                  d={lost ? "M-.3-.3L.3.3M-.3.3L.3-.3" : "M.1 0L-.75-.36L-.75.36Z"}
                  style={{
                    transform: `translateX(${part * Math.hypot(dx, dy)}px) rotate(${lost ? -angle : 0}deg) scale(${em})`,
                  }}
                />
              </g>
            </g>
          );
        })}
        {/* A label that has no free place interrupts the arrows behind it. */}
        {labels.map(({ box: plate }, i) => (
          <rect key={i} className={styles.plate} rx={em / 4} {...plate} />
        ))}
        <path className={styles.past} d={layout.past} />
        {newest && (
          <circle
            className={styles.newest}
            style={colorOf(events.at(-1)!.node)}
            cx={newest.x}
            cy={newest.y}
            r={0.72 * em}
          />
        )}
        {layout.events.map(({ x, y }, i) => (
          <circle
            key={i}
            className={styles.event}
            style={colorOf(events[i]!.node)}
            data-lit={events[i]!.lit}
            cx={x}
            cy={y}
            r={0.42 * em}
          />
        ))}
        {labels.map(({ type, text, box: plate, of: { lit, crosses, node } }, i) => (
          <g
            key={i}
            className={styles[type]}
            style={node === undefined ? undefined : colorOf(node)}
            data-lit={lit}
            data-crosses={crosses}
          >
            <text x={plate.x + plate.width / 2} y={plate.y + plate.height / 2} dy="0.35em">
              {text}
            </text>
          </g>
        ))}
      </svg>
      <ol className="hidden">
        {events.map(({ node, at, mark = "" }, i) => (
          <li key={i}>
            {`${seconds(at)}, ${node} ${mark}: ${
              messages
                .flatMap(({ from, to, sending, receipt }) =>
                  sending === i
                    ? [`sends to ${to}`]
                    : receipt === i
                      ? [`receives from ${from}`]
                      : [],
                )
                .join(", ") || "local event"
            }`}
          </li>
        ))}
      </ol>
    </div>
  );
}

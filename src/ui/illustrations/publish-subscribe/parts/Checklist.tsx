import { At, color, EDGE, SURFACE, Text } from "../../kit/index.ts";

export interface Step {
  readonly text: string;
  readonly state: "open" | "done" | "refused";
  /** The color of a step that is no longer open. */
  readonly hue: "good" | "bad" | "warning";
}

const STROKES = { done: "M-4 0 l3 3.5 l5 -7", refused: "M-3.5 -3.5 l7 7 m0 -7 l-7 7" };

/** Draws a mailer's two steps on a slip of paper that is centered on x = 0 and stands on y = 0. */
export function Checklist({
  steps,
  width,
}: {
  readonly steps: readonly Step[];
  readonly width: number;
}) {
  const [row, box, size, padding] = width > 100 ? [26, 17, 15, 7] : [19, 12, 13, 3];
  const [left, top] = [-width / 2, -2 * row - 9];
  return (
    <>
      <rect
        x={left}
        y={top}
        width={width}
        height={2 * row + 5}
        rx={3}
        strokeWidth={1.2}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      {steps.map(({ text, state, hue }, i) => (
        <At key={i} x={left + padding + box / 2} y={top + 2.5 + row * (i + 0.5)}>
          <rect
            x={-box / 2}
            y={-box / 2}
            width={box}
            height={box}
            rx={3}
            strokeWidth={1.5}
            style={{
              fill: state === "open" ? SURFACE : color(hue),
              stroke: color(state === "open" ? "gray" : hue),
            }}
          />
          {state !== "open" && (
            <path d={STROKES[state]} strokeWidth={2.2} style={{ fill: "none", stroke: SURFACE }} />
          )}
          <Text
            x={box / 2 + 0.7 * padding + 1}
            anchor="start"
            text={text}
            size={size}
            hue={state === "open" ? "gray" : hue}
          />
        </At>
      ))}
    </>
  );
}

/** Each message wraps what was known before in one more thought. */
import type { Knowledge } from "../../../protocols/two-generals/knowledge.ts";
import {
  At,
  Chip,
  color,
  Head,
  Mark,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const MESSAGES = ["plan", "ack 1", "ack 2"];
const HUES = ["cyan", "indigo"] as const;

function Picture({ facts: { generals, received }, width, height }: PictureProps<Knowledge>) {
  const isNarrow = width < 500;
  const [left, step, core, size] = isNarrow ? [58, 70, 72, 13] : [112, 150, 110, 18];
  const row = (height - 44) / MESSAGES.length;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.night} />
      {MESSAGES.map((name, number) => {
        const isKnown = number <= received;
        const end = left + (number + 1) * step + core;
        return (
          <At key={name} y={8 + row * (number + 0.5)}>
            <Chip x={left / 2} y={-size} text={name} hue={number ? "blue" : "orange"} size={size} />
            <Mark kind={isKnown ? "check" : "cross"} x={left / 2} y={size} size={1.6 * size} />
            {Array.from({ length: number + 1 }, (_, depth) => {
              const side = (number - depth + 1) % 2;
              const isMissing = number - depth > received;
              const [x, half] = [left + depth * step, 0.45 * row - 0.07 * row * depth];
              const verb = isMissing ? "doesn’t\nknow" : "knows";
              return (
                <At key={depth} x={x}>
                  <rect
                    y={-half}
                    width={end - x + 6 * (number - depth)}
                    height={2 * half}
                    rx={0.24 * row}
                    strokeWidth={2.5}
                    strokeDasharray={isMissing ? "7 6" : undefined}
                    style={{
                      fill: isMissing ? SURFACE : tint(HUES[side]!, 0.25),
                      stroke: color(isMissing ? "bad" : HUES[side]!),
                    }}
                  />
                  {!isNarrow && (
                    <Head
                      id={generals[side]!}
                      mood={isMissing ? "worried" : "neutral"}
                      x={36}
                      size={44}
                    />
                  )}
                  <Text
                    x={isNarrow ? 38 : 104}
                    text={`${generals[side]}\n${verb}`}
                    hue={isMissing ? "bad" : undefined}
                    size={size}
                  />
                </At>
              );
            })}
            <Chip x={end - core / 2 - 4} text="the plan" hue="orange" look="solid" size={size} />
          </At>
        );
      })}
      <Text
        x={width / 2}
        y={height - 20}
        text="…and so on, with one more ack for every level."
        size={size}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { received } }) =>
    `Each message that arrives adds one level of knowledge. Levels so far: ${received + 1}.`,
  Picture,
} satisfies Drawing<Knowledge>;

import { At, Bubble, EDGE, ExampleTag, SCENERY, Scenery, SURFACE, Text } from "../../kit/index.ts";
import { Bank } from "./Bank.tsx";
import { Coin } from "./Pipe.tsx";

export interface Moment {
  readonly words: readonly [string, string];
  readonly balances: readonly [number, number];
  /** The index of the bank whose payment is in transit. */
  readonly payer?: number;
  /** Hides what’s in the pipes. */
  readonly isSmudged?: boolean;
}

/** Draws two large banks and their pipes at one moment of an example, and leaves the bottom third free. */
export function Pair({
  moment: { words, balances, payer, isSmudged = false },
  width,
  height,
}: {
  readonly moment: Moment;
  readonly width: number;
  readonly height: number;
}) {
  const [scale, font] = width > 500 ? [1.25, 21] : [0.8, 14];
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery y={0.55 * height} width={width} height={height} fill={SCENERY.grass} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />

      {["p", "q"].map((id, i) => (
        <At key={id} y={0.44 * height}>
          <At x={width / 2} y={(46 * i - 14) * scale}>
            <rect
              x={-0.18 * width}
              y={-20 * scale}
              width={0.36 * width}
              height={40 * scale}
              rx={20 * scale}
              strokeWidth={2}
              style={{ fill: SURFACE, stroke: EDGE }}
            />
            <Text x={(0.13 - 0.26 * i) * width} text={i === 0 ? "→" : "←"} size={font} hue="gray" />
            {payer === i && !isSmudged ? (
              <Coin text="10" radius={18 * scale} />
            ) : (
              <Text text={isSmudged ? "???" : "empty"} size={font} hue="gray" />
            )}
          </At>
          <At x={width * (0.17 + 0.66 * i)}>
            <Bank id={id} balance={balances[i]!} scale={scale} />
            <Bubble y={-70 * scale} text={words[i]!} size={font} />
          </At>
        </At>
      ))}
    </>
  );
}

/** The toy's scorecard, which remembers where the order went with each pair of quorum sizes that has been tried. */
import { useState } from "react";
import type { Store } from "../../../../protocols/dynamo/pictures.ts";
import { At, color, Explained, FAINT, Mark, SURFACE, Text, tint } from "../../kit/index.ts";

const SIZES = [1, 2, 3];

/** Draws the grid to the left of the origin and below it. */
export function Pairs({ facts, cell }: { readonly facts: Store; readonly cell: number }) {
  const [isRight, setRight] = useState<Readonly<Record<string, boolean>>>({});
  const [write, read] = facts.rounds;
  const tried = write && read?.stage === "done" ? `${read.need} ${write.need}` : null;
  if (tried && !(tried in isRight)) setRight({ ...isRight, [tried]: read?.city === facts.home });
  return (
    <At x={-3 * cell} y={18}>
      <Text x={-14} y={-9} anchor="end" text="R =" hue="blue" size={13} />
      {SIZES.map((size) => (
        <g key={size}>
          <Text x={(size - 0.5) * cell} y={-9} text={String(size)} hue="blue" size={13} />
          <Text
            x={-6}
            y={(size - 0.5) * cell}
            anchor="end"
            text={`W = ${size}`}
            hue="orange"
            size={13}
          />
        </g>
      ))}
      {SIZES.flatMap((w) =>
        SIZES.map((r) => {
          const result = isRight[`${r} ${w}`];
          const isCurrent = r === facts.sizes.r && w === facts.sizes.w;
          return (
            <At key={`${r} ${w}`} x={(r - 0.5) * cell} y={(w - 0.5) * cell}>
              <Explained as={isCurrent && "Grid: the result of each pair that you’ve tried"}>
                <rect
                  x={1.5 - cell / 2}
                  y={1.5 - cell / 2}
                  width={cell - 3}
                  height={cell - 3}
                  rx={5}
                  strokeWidth={isCurrent ? 2.5 : 1.2}
                  style={{
                    fill: result === undefined ? SURFACE : tint(result ? "good" : "bad"),
                    stroke: isCurrent ? color("ink") : FAINT,
                  }}
                />
                {result !== undefined && (
                  <Mark kind={result ? "check" : "cross"} size={0.66 * cell} />
                )}
              </Explained>
            </At>
          );
        }),
      )}
    </At>
  );
}

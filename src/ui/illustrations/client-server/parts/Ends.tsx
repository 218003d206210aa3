/** The two ends of a call, as large cases with room for what's inside each computer. */
import type { ReactNode } from "react";
import { At, EDGE, Person, SCENERY, type Mood } from "../../kit/index.ts";
import { Awning, Street } from "./props.tsx";

/** The fraction of the picture's width that each case takes. */
export const SIDE = 0.3;

interface Props {
  readonly width: number;
  readonly height: number;
  readonly moods: readonly [Mood, Mood];
  /** Draws a case's contents. The origin is above its middle, at the top of the picture. */
  readonly children: (isPhone: boolean) => ReactNode;
}

export function Ends({ width, height, moods, children }: Props) {
  const side = SIDE * width;
  return (
    <>
      <Street width={width} height={height} />
      {[true, false].map((isPhone, i) => (
        <At key={i} x={isPhone ? 12 + side / 2 : width - 12 - side / 2}>
          <rect
            x={-side / 2}
            y={0.04 * height}
            width={side}
            height={0.84 * height}
            rx={isPhone ? 18 : 5}
            strokeWidth={3}
            style={{ fill: isPhone ? SCENERY.metal : SCENERY.velvet, stroke: EDGE }}
          />
          {!isPhone && (
            <At y={0.04 * height - 6}>
              <Awning width={side + 10} drop={4} />
            </At>
          )}
          <Person
            id={isPhone ? "c1" : "s1"}
            look={4}
            mood={moods[i]}
            y={0.19 * height}
            size={0.2 * height}
          />
          {children(isPhone)}
        </At>
      ))}
    </>
  );
}

/** A what-if: six generals, grouped into the three of the impossible case. Two traitors then act as one. */
import type { Siege } from "../../../protocols/byzantine-generals/siege.ts";
import {
  At,
  color,
  EDGE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Officer } from "./parts/Props.tsx";

function Picture({ facts: { commander, lieutenants }, width, height }: PictureProps<Siege>) {
  const six = [commander, ...lieutenants].slice(0, 6);
  const corners: Point[] = [
    [width / 2, 32],
    [70, height - 32],
    [width - 70, height - 32],
  ];
  return (
    <g>
      <polygon points={corners.join(" ")} strokeWidth={2} style={{ fill: "none", stroke: EDGE }} />
      {corners.map(([x, y], i) => {
        const hue = i === 2 ? "bad" : "gray";
        return (
          <At key={i} x={x} y={y}>
            <rect
              x={-50}
              y={-29}
              width={100}
              height={58}
              rx={26}
              strokeWidth={2}
              style={{ fill: tint(hue), stroke: color(hue) }}
            />
            {six.slice(2 * i, 2 * i + 2).map(({ id }, k) => (
              <Officer
                key={id}
                id={id}
                x={38 * k - 19}
                y={2}
                size={42}
                mood="neutral"
                hasHorns={i === 2}
              />
            ))}
          </At>
        );
      })}
      <Text x={width - 56} y={height - 84} text={"Two traitors\nact as one"} hue="bad" size={13} />
    </g>
  );
}

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: () =>
    "Six generals form three pairs. If one pair lies, that’s three generals with one traitor.",
  Picture,
} satisfies Drawing<Siege>;

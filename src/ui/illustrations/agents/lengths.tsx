/** Menus of several lengths, each over a pie that shows how often it's entirely right. */
import type { Lengths } from "../../../protocols/agents/restaurant.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const COLUMNS = 5;

function Picture({ facts: { menus }, width, height }: PictureProps<Lengths>) {
  const track = width / menus.length;
  const step = (track - 18) / COLUMNS - (width > 500 ? 2 : 0);
  const [table, radius] = [0.64 * height, 0.075 * height];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <rect
        y={table}
        width={width}
        height={height - table}
        rx={10}
        style={{ fill: SCENERY.wall }}
      />
      {menus.map(({ percent, emblems }, i) => {
        const top = table - 36 - step * Math.ceil(emblems.length / COLUMNS);
        return (
          <At key={emblems.length} x={track * (i + 0.5)}>
            <rect
              x={3 - track / 2}
              y={top}
              width={track - 6}
              height={table - top}
              rx={4}
              strokeWidth={2}
              style={{ fill: SCENERY.paper, stroke: EDGE }}
            />
            <Text
              y={top + 15}
              text={emblems.length === 1 ? "1 dish" : `${emblems.length} dishes`}
              size={width > 500 ? 16 : 13}
            />
            {emblems.map((name, n) => (
              <Emblem
                key={n}
                name={name}
                x={step * ((n % COLUMNS) - 2)}
                y={top + 30 + step * (Math.floor(n / COLUMNS) + 0.5)}
                size={step}
              />
            ))}
            <At y={table + 1.6 * radius} rotate={-90}>
              <circle r={radius} style={{ fill: tint("bad", 0.45) }} />
              <circle
                r={radius / 2}
                pathLength={100}
                strokeWidth={radius}
                strokeLinecap="butt"
                strokeDasharray={`${percent} 100`}
                style={{ fill: "none", stroke: color("good") }}
              />
            </At>
            <Text y={table + 3.6 * radius} text={`${percent}%`} size={22} hue="good" />
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `${facts.menus.map(({ emblems, percent }) => `With ${emblems.length}: ${percent}%`).join(". ")}.`,
  Picture,
} satisfies Drawing<Lengths>;

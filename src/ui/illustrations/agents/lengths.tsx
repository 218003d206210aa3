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

function Picture({ facts: { menus, examples }, width, height }: PictureProps<Lengths>) {
  const isWide = width > 500;
  const margin = isWide ? 10 : 0;
  const track = (width - 2 * margin) / menus.length;
  const [board, line] = isWide ? [396, 38] : [276, 24];
  const step = (track - 18) / COLUMNS - (isWide ? 2 : 0);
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
      <At x={isWide ? 20 : 8} y={isWide ? 18 : 10}>
        <rect
          width={board}
          height={4.3 * line}
          rx={8}
          strokeWidth={5}
          style={{ fill: SCENERY.paper, stroke: SCENERY.wood }}
        />
        <Text
          x={board / 2}
          y={0.6 * line}
          text="One mistake ruins a menu"
          size={isWide ? 17 : 13}
        />
        {examples.map(({ emblem, right, wrong }, i) => (
          <At key={emblem} y={line * (i + 1.6)}>
            <Emblem name={emblem} x={0.07 * board} size={0.75 * line} />
            <Text
              x={0.14 * board}
              anchor="start"
              text={right}
              size={isWide ? 17 : 13}
              hue="gray"
              weight={500}
              isStruck
            />
            <Text x={0.56 * board} anchor="start" text={wrong} size={isWide ? 19 : 13} hue="bad" />
          </At>
        ))}
      </At>
      {menus.map(({ percent, emblems }, i) => {
        const top = table - 36 - step * Math.ceil(emblems.length / COLUMNS);
        return (
          <At key={emblems.length} x={margin + track * (i + 0.5)}>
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
              size={isWide ? 16 : 13}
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
            <Text
              y={table + 3.6 * radius}
              text={`${percent}%${isWide ? " right" : ""}`}
              size={22}
              hue="good"
            />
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

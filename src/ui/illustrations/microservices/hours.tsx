/** The bus's measured availability, as a grid of 1,000 hours in which the downtime is red. */
import type { Uptime } from "../../../protocols/microservices/metrics.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Floor } from "./parts/props.tsx";

const [HOURS, COLUMNS] = [1000, 50];

const hoursUp = ({ bus }: Uptime): number => Math.round(bus * HOURS);
const inWords = (hours: number): string => `${hours} hour${hours === 1 ? "" : "s"}`;

function Picture({ facts, width, height }: PictureProps<Uptime>) {
  const [font, icon] = width > 500 ? [22, 72] : [16, 56];
  const up = hoursUp(facts);
  const cell = (width - 40) / COLUMNS;
  const top = (height - (cell * HOURS) / COLUMNS) / 2;
  const [side, lastX] = [0.8 * cell, width - 20 - 0.6 * cell];
  const squares = Array.from(
    { length: HOURS },
    (_, i) =>
      `M${20 + (i % COLUMNS) * cell} ${top + Math.floor(i / COLUMNS) * cell} h${side} v${side} h${-side} Z`,
  );
  return (
    <>
      <Floor width={width} height={height} />
      <Emblem name="bus" x={20 + icon / 2} y={top - 48} size={icon} />
      <Chip
        x={30 + icon}
        anchor="start"
        y={top - 38}
        text={`Up for ${inWords(up)}\nbetween failures (MTBF)`}
        hue="good"
        size={font}
      />
      <path d={squares.slice(0, up).join(" ")} style={{ fill: tint("good", 0.55) }} />
      <path
        d={squares.slice(up).join(" ")}
        strokeWidth={2}
        style={{ fill: color("bad"), stroke: color("bad") }}
      />
      {up < HOURS && (
        <At x={lastX} y={height - top}>
          <Arrow from={[-26, 36]} to={[-2, 4]} hue="bad" width={3} />
          <Chip
            x={-30}
            anchor="end"
            y={44}
            text={`Down for ${inWords(HOURS - up)}\nto repair (MTTR)`}
            hue="bad"
            look="solid"
            size={font}
          />
          <At x={-48 - 8.8 * font - icon / 2} y={52} rotate={180}>
            <Emblem name="bus" size={icon} />
          </At>
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `The bus is up for ${inWords(hoursUp(facts))} out of every 1,000.`,
  Picture,
} satisfies Drawing<Uptime>;

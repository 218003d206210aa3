/** The bus's measured availability, as a road of 1,000 hours that ends in a repair. */
import type { Uptime } from "../../../protocols/microservices/metrics.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Panel,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Floor } from "./parts/props.tsx";

const HOURS = 1000;

const hoursUp = ({ bus }: Uptime): number => Math.round(bus * HOURS);
const inWords = (hours: number): string => `${hours} hour${hours === 1 ? "" : "s"}`;

function Picture({ facts, width, height }: PictureProps<Uptime>) {
  const [font, icon] = width > 500 ? [21, 140] : [13, 84];
  const up = hoursUp(facts);
  const [road, end] = [0.4 * height, 0.8 * width];
  return (
    <>
      <Floor width={width} height={height} />
      <rect
        x={20}
        y={road}
        width={width - 40}
        height={22}
        rx={6}
        style={{ fill: tint("good", 0.7) }}
      />
      <rect x={end - 5} y={road - 3} width={10} height={28} style={{ fill: color("bad") }} />
      <g transform={`translate(${0.32 * width} ${road - 0.44 * icon}) scale(-1 1)`}>
        <Emblem name="bus" size={icon} />
      </g>
      <At x={end} y={road - 0.3 * icon} rotate={180}>
        <Emblem name="bus" size={icon} />
      </At>
      <Emblem name="hammer-and-wrench" x={end} y={road - icon} size={0.4 * icon} />
      <Chip
        x={0.32 * width}
        y={0.56 * height}
        text={`MTBF: ${inWords(up)}\nbetween failures`}
        hue="good"
        size={font}
      />
      <Chip
        x={end}
        y={0.56 * height}
        text={`MTTR: ${inWords(HOURS - up)}\nto repair`}
        hue="bad"
        size={font}
      />
      <Panel x={20} y={0.7 * height} width={width - 40} height={0.26 * height} />
      <At x={0.54 * width} y={0.83 * height}>
        <Text x={-4.8 * font} anchor="end" text="Availability =" size={1.2 * font} />
        <Text y={-font} text="MTBF" hue="good" size={1.2 * font} />
        <path d={`M${-4.2 * font} 0 H${4.2 * font}`} strokeWidth={2} style={{ stroke: EDGE }} />
        <Text x={-0.7 * font} y={font} anchor="end" text="MTBF" hue="good" size={1.2 * font} />
        <Text x={-0.4 * font} y={font} anchor="start" text="+ MTTR" hue="bad" size={1.2 * font} />
        <Text x={4.8 * font} anchor="start" text={`= ${(100 * up) / HOURS}%`} size={1.2 * font} />
      </At>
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

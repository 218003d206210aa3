/** A what-if with two-phase commit: the agent is down, so every service stays locked, and Bob has to wait. */
import {
  At,
  Bubble,
  Chip,
  ExampleTag,
  color,
  EDGE,
  Emblem,
  Person,
  SCENERY,
  Scenery,
  Text,
} from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";
import { Land } from "./parts/Scenery.tsx";

const CHAINS = "M-56 -22 L56 22 M-56 22 L56 -22";

function Padlock() {
  return (
    <g style={{ stroke: EDGE }}>
      <path d={CHAINS} strokeWidth={8} />
      <path d={CHAINS} strokeWidth={4} strokeDasharray="5 7" style={{ stroke: SCENERY.metal }} />
      <path d="M-11 -8 v-9 a11 11 0 0 1 22 0 v9" strokeWidth={5} fill="none" />
      <rect
        x={-19}
        y={-10}
        width={38}
        height={30}
        rx={6}
        strokeWidth={2}
        style={{ fill: SCENERY.sun }}
      />
      <path d="M0 1 v9" strokeWidth={5} />
    </g>
  );
}

function Picture({ facts: services, width, height }: PictureProps<readonly string[]>) {
  const column = width / services.length;
  const [scale, size, person] = width > 500 ? [1.15, 16, 88] : [0.66, 13, 54];
  const [ground, row] = [height - 4.4 * size, 0.27 * height];
  const desk = { x: width / 2 - 0.9 * person, y: row + 0.45 * person, width: 1.8 * person };
  return (
    <>
      <Land width={width} height={height} ground={ground} />
      <Scenery width={width} height={desk.y + 2 * size} fill={SCENERY.wall} />
      {services.map((id, i) => (
        <g key={id}>
          <path
            d={`M${width / 2 + (i - 1) * 0.5 * person} ${desk.y + size} L${(i + 0.5) * column} ${ground - 66 * scale}`}
            strokeWidth={2}
            strokeDasharray="3 6"
            style={{ stroke: color("gray") }}
          />
          <At x={(i + 0.5) * column} y={ground}>
            <Booking index={i} guests={[]} scale={scale} />
            <At y={-38 * scale} scale={scale}>
              <Padlock />
            </At>
            <Text y={size} text={id} size={size} />
            <Chip y={2.7 * size} text="locked for c1" hue="warning" size={size} />
          </At>
        </g>
      ))}
      <At x={width / 2} y={row} rotate={16}>
        <Person id="o1" look={3} size={person} mood="asleep" />
      </At>
      <Emblem name="collision" x={width / 2 + 0.7 * person} y={row} size={0.5 * person} />
      <rect
        {...desk}
        height={2 * size}
        rx={5}
        strokeWidth={2}
        style={{ fill: SCENERY.stone, stroke: EDGE }}
      />
      <Text x={width / 2} y={desk.y + size} text="o1 down" hue="bad" size={size} />
      {[
        { id: "c1", x: 0.15, words: "Is my trip\nbooked?", mood: "worried" as const },
        { id: "c2", x: 0.85, words: "Why can’t\nI book?", mood: "sad" as const },
      ].map(({ id, x, words, mood }) => (
        <At key={id} x={x * width} y={row + 6}>
          <Person id={id} size={person} mood={mood} />
          <Text y={person / 2 + 0.8 * size} text={id} size={size} />
          <Bubble y={-person / 2 - 3} text={words} size={size} />
        </At>
      ))}
      <ExampleTag x={width / 2} y={size + 6} size={size} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "This is a made-up example. With two-phase commit, all three services stay locked while o1 is down, so c2 can’t book.",
  Picture,
} satisfies Drawing<readonly string[]>;

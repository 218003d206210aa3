/** An example of two-phase locking, in which the number of locks rises and then falls. */
import {
  Arrow,
  At,
  Bubble,
  ExampleTag,
  EDGE,
  Chip,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Padlock } from "./parts/Goods.tsx";
import { Backdrop } from "./parts/Vignette.tsx";

/** The days that a three-day booking has locked, at five moments. */
const LOCKS = [["Fri"], ["Fri", "Sat"], ["Fri", "Sat", "Sun"], ["Fri", "Sat"], ["Fri"]];

/** The change that leads to each moment. */
const CHANGES = ["+ Fri", "+ Sat", "+ Sun", "− Sun", "− Sat"];

const CUSTOMERS = [
  { id: "Alice", x: 0.095, mood: "happy", says: "Three\ndays,\nplease!" },
  { id: "Bob", x: 0.905, mood: "neutral", says: "I’ll\nwait." },
] as const;

/** Draws the hall from the inside, with the origin at the left end of its floor. */
function Hall({ width, height }: { readonly width: number; readonly height: number }) {
  return (
    <>
      <g strokeWidth={2.5} style={{ stroke: EDGE }}>
        <rect y={-height} width={width} height={height} style={{ fill: SCENERY.paper }} />
        <path
          d={`M-6 ${-height} v-10 L${width / 2} ${-1.28 * height} L${width + 6} ${-height - 10} v10 Z`}
          style={{ fill: SCENERY.sand }}
        />
      </g>
      <Chip x={width / 2} y={-1.11 * height} text="p1" size={18} />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const isWide = width > 500;
  const [scale, size, person] = isWide ? [1.5, 18, 104] : [1, 13, 58];
  const [floor, hall] = [0.8 * height, 0.62 * width];
  return (
    <>
      <Backdrop width={width} height={height} ground={floor} />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />
      {CUSTOMERS.map(({ id, x, mood, says }) => (
        <At key={id} x={x * width} y={floor}>
          <Person id={id} y={-person / 2} size={person} mood={mood} />
          <Bubble y={-person - 6} text={says} size={size} />
          <Text y={size} text={id} size={size} />
        </At>
      ))}
      <At x={(width - hall) / 2} y={floor}>
        <Hall width={hall} height={180 * scale} />
        {LOCKS.map((days, moment) => (
          <At key={moment} x={hall * (0.12 + 0.19 * moment)}>
            <rect
              x={-0.088 * hall}
              y={-scale * (52 * days.length + 20)}
              width={0.176 * hall}
              height={scale * (52 * days.length + 18)}
              rx={6}
              style={{ fill: tint(moment < 3 ? "orange" : "good", 0.2) }}
            />
            <Text y={-scale * (52 * days.length + 10)} text={CHANGES[moment]!} size={size} />
          </At>
        ))}
        {LOCKS.flatMap((days, moment) =>
          days.map((day, i) => (
            <At
              key={`${moment} ${day}`}
              x={hall * (0.12 + 0.19 * moment)}
              y={-scale * (22 + 52 * i)}
              scale={scale}
            >
              <Padlock day={day} />
            </At>
          )),
        )}
        {["1. Only lock", "2. Only unlock"].map((text, i) => (
          <At key={text} x={hall * (0.25 + 0.5 * i)} y={20}>
            <Arrow
              from={[-0.23 * hall, 0]}
              to={[0.23 * hall, 0]}
              hue={i ? "good" : "orange"}
              width={5}
            />
            <Text y={1.8 * size} text={text} size={size + 3} weight={800} />
          </At>
        ))}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A booking at the hall locks Friday, Saturday, and Sunday before it unlocks any of them. Bob waits his turn.",
  Picture,
} satisfies Drawing<null>;

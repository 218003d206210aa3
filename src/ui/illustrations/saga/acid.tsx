/** A report card: which of a transaction's four guarantees a saga keeps. */
import {
  At,
  Bubble,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";
import { Land } from "./parts/Scenery.tsx";

const GUARANTEES = [
  { name: "Atomicity", text: "Whole trip or refund, eventually", isKept: true },
  { name: "Consistency", text: "Rules hold: no seat is oversold", isKept: true },
  { name: "Isolation", text: "Bob saw an unfinished trip", isKept: false },
  { name: "Durability", text: "Bookings survive a crash", isKept: true },
];

/** Draws a guarantee as a luggage tag, from its top center. */
function Tag({
  name,
  text,
  isKept,
  half,
}: (typeof GUARANTEES)[number] & { readonly half: number }) {
  const hue = isKept ? undefined : "bad";
  return (
    <>
      <g strokeWidth={isKept ? 1.2 : 3} style={{ stroke: hue ? color(hue) : EDGE }}>
        <path
          d={`M-22 0 H22 L${half} 22 V132 H${-half} V22 Z`}
          style={{ fill: hue ? tint(hue) : SCENERY.paper }}
        />
        <circle cy={10} r={4} style={{ fill: SCENERY.grass }} />
      </g>
      <Text x={-14} y={35} text={name[0]!} size={28} weight={800} hue={hue} />
      <Mark kind={isKept ? "check" : "cross"} x={14} y={35} size={22} />
      <Text y={64} text={name} size={13} weight={800} hue={hue} />
      <Text y={100} text={text} size={13} weight={500} max={78} />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const scale = height / 330;
  const span = width / scale;
  return (
    <>
      <At scale={scale}>
        <Land width={span} height={330} ground={176} />
        <At x={0.25 * span} y={122} rotate={-12}>
          <Booking index={0} guests={[]} scale={span / 420} />
        </At>
        <At x={0.66 * span} y={130}>
          <Person id="c2" size={96} mood="sad" />
          <Emblem name="luggage" x={62} y={22} size={54} />
          <Bubble y={-52} shift={30} text={"Full? But that\nseat is empty!"} hue="bad" size={17} />
        </At>
        {GUARANTEES.map((guarantee, i) => (
          <At key={guarantee.name} x={(span * (i + 0.5)) / 4} y={190}>
            <Tag {...guarantee} half={Math.min(54, span / 8 - 2)} />
          </At>
        ))}
      </At>

      <ExampleTag x={6} y={16} anchor="start" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => GUARANTEES.map(({ name, text }) => `${name}: ${text}.`).join(" "),
  Picture,
} satisfies Drawing<null>;

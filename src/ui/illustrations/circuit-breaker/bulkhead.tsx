/** This what-if draws a client as a ship that stuck requests flood, without and with a bulkhead. */
import {
  At,
  Bubble,
  color,
  EDGE,
  Emblem,
  Mark,
  Person,
  SCENERY,
  Text,
  tint,
} from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";

const [WORKERS, PITCH] = [6, 62];
const SHIPS = [
  {
    text: "No bulkhead: all six are stuck on s1",
    remark: "I can’t even\ncheck out!",
    stuck: WORKERS,
  },
  { text: "Bulkhead: only two can wait on s1", remark: "Checkout\nstill works!", stuck: 2 },
];
const HULL = "M-215 -40 H240 Q225 20 186 36 H-190 Q-215 20 -215 -40 Z";

/** Draws a hull around the origin, with water around its stuck workers. */
function Ship({ stuck }: { stuck: number }) {
  const isSinking = stuck === WORKERS;
  const wall = PITCH * (stuck - WORKERS / 2);
  const water = { fill: tint("blue", 0.55) };
  return (
    <At y={isSinking ? 8 : -8} rotate={isSinking ? -6 : 0}>
      <Person x={190} y={-78} look={3} size={80} mood={isSinking ? "sad" : "happy"} />
      <path
        d="M-70 -40 v-34 h130 l20 34 Z"
        strokeWidth={3}
        style={{ fill: tint("green", 0.3), stroke: EDGE }}
      />
      <Text y={-57} text="c1" size={24} />
      <path d={HULL} style={isSinking ? water : { fill: SCENERY.wood }} />
      {!isSinking && (
        <>
          <path d={`M-215 -40 H${wall} V36 H-190 Q-215 20 -215 -40 Z`} style={water} />
          <path d={`M${wall} -37 V33`} strokeWidth={9} style={{ stroke: EDGE }} />
        </>
      )}
      <path d={HULL} strokeWidth={3} style={{ fill: "none", stroke: EDGE }} />
      {Array.from({ length: WORKERS }, (_, i) => (
        <At key={i} x={PITCH * (i + 0.5 - WORKERS / 2)} y={-2}>
          <Emblem name="gear" size={52} />
          <Mark kind={i < stuck ? "waiting" : "check"} size={26} />
        </At>
      ))}
    </At>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [scale, size, x] = width > 500 ? [1.1, 19, 280] : [0.58, 13, 134];
  const tall = height / 2;
  const level = 0.72 * tall;
  const waves = ` q${width / 24} 12 ${width / 12} 0`.repeat(12);
  return SHIPS.map(({ text, remark, stuck }, row) => (
    <At key={text} y={tall * row}>
      <rect width={width} height={tall} style={{ fill: SCENERY.sky }} />
      <path
        d={`M0 ${level - (stuck === WORKERS ? 30 : -4) * scale}${waves} V${tall} H0 Z`}
        style={{ fill: color("blue"), opacity: 0.45 }}
      />
      <Text
        x={14}
        y={22}
        anchor="start"
        text={text}
        size={size + 1}
        hue={stuck === WORKERS ? "bad" : "good"}
      />
      <At x={x} y={level - 8} scale={scale}>
        <Ship stuck={stuck} />
      </At>
      <Bubble
        x={x + 224 * scale}
        y={level - 8 - 94 * scale}
        side="right"
        text={remark}
        size={size}
      />
    </At>
  ));
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => SHIPS.map(({ text }) => `${text}.`).join(" "),
  Picture,
} satisfies Drawing<null>;

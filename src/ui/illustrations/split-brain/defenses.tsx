/** The four defenses, each with a reminder of the scene that introduced it. */
import {
  At,
  Bubble,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Mark,
  SCENERY,
  Scenery,
  Text,
  Timer,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Epoch, StampedPhoto } from "./parts/Epoch.tsx";
import { MiniServer } from "./parts/MiniServer.tsx";
import { PICKET } from "./parts/Yard.tsx";

function Vote() {
  return (
    <>
      <MiniServer name="A" x={-82} y={6} width={48} />
      <path
        d="M-34 -34 V38"
        strokeWidth={3}
        strokeDasharray="6 6"
        style={{ stroke: color("bad") }}
      />
      {["B", "C"].map((id, i) => (
        <MiniServer
          key={id}
          name={id}
          x={16 + 66 * i}
          y={6}
          width={48}
          status={id === "B" ? "primary" : "standby"}
          emblem="raised-hand"
        />
      ))}
    </>
  );
}

function Expiry() {
  return (
    <>
      <MiniServer name="A" x={-82} y={6} width={48} />
      <Timer x={82} y={12} left={0} hue="bad" size={44} />
      <Bubble x={-50} y={0} side="right" text="Time’s up!" size={13} />
    </>
  );
}

function Unplugging() {
  return (
    <>
      <MiniServer name="A" x={-82} y={6} width={48} status="down" emblem="snowflake" />
      <path d="M-4 12 C30 12 20 40 70 22" strokeWidth={3} style={{ fill: "none", stroke: EDGE }} />
      <At x={-20} y={12} rotate={-90}>
        <Emblem name="electric-plug" size={38} />
      </At>
      <Emblem name="robot" x={82} y={10} size={54} />
      <Bubble x={54} y={-14} side="left" text="Sorry, A!" size={13} />
    </>
  );
}

function Fence() {
  return (
    <>
      <Emblem name="ghost" x={-96} y={4} size={34} />
      <At x={-54} y={6}>
        <StampedPhoto photo="Wedding" epoch={1} size={44} />
      </At>
      <Mark kind="cross" x={-32} y={24} />
      <g style={{ fill: SCENERY.wood, stroke: EDGE }}>
        <rect x={-14} y={14} width={66} height={6} />
        {[-2, 19, 40].map((x) => (
          <path key={x} d={PICKET} transform={`translate(${x} 12) scale(1.1 1.7)`} />
        ))}
      </g>
      <At x={19} y={6}>
        <Epoch epoch={2} size={16} />
      </At>
      <At x={84} y={12}>
        <StampedPhoto photo="Beach" epoch={2} size={44} />
      </At>
    </>
  );
}

const DEFENSES = [
  { name: "A majority", stops: "two winners\nin one epoch", Scene: Vote },
  { name: "A lease", stops: "a primary that\nchecks the time", Scene: Expiry },
  { name: "STONITH", stops: "a primary that\nfroze after checking", Scene: Unplugging },
  { name: "A fencing token", stops: "a write that’s\nalready in flight", Scene: Fence },
];

function Picture({ width, height }: PictureProps<object>) {
  const half = height / 8 - 2;
  const [size, scale] = width > 500 ? [19, 1.25] : [13, 1];
  return (
    <>
      {DEFENSES.map(({ name, stops, Scene }, i) => (
        <At key={name} y={(height * (i + 0.5)) / 4}>
          <Scenery y={-half} width={width} height={2 * half} rx={12} fill={SCENERY.wall} />
          <Scenery
            y={30 * scale}
            width={width}
            height={half - 30 * scale}
            rx={10}
            fill={SCENERY.grass}
          />
          <Text x={size} y={-1.7 * size} anchor="start" text={name} size={1.2 * size} />
          <Text
            x={size}
            y={0.45 * size}
            anchor="start"
            text={`stops ${stops}`}
            size={size}
            weight={500}
          />
          <At x={0.68 * width} scale={scale}>
            <Scene />
          </At>
        </At>
      ))}
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    DEFENSES.map(({ name, stops }) => `${name} stops ${stops.replace("\n", " ")}.`).join(" "),
  Picture,
} satisfies Drawing<object>;

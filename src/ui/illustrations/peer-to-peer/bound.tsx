/** The shortest possible wait, as the copies that are needed divided by the copies that can be sent per hour. */
import { useState } from "react";
import {
  At,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";

const CROWDS = [10, 30, 100, 1000, 10_000, 100_000, 1_000_000];
const SERVER_RATE = 10;

function formatHours(hours: number): string {
  if (hours < 1) return `${Math.floor(600 * hours) / 10} min`;
  if (hours <= 100) return `${hours} h`;
  return hours < 20_000 ? `${Math.round(hours / 24)} days` : `${Math.round(hours / 8766)} years`;
}

interface BlocksProps {
  readonly count: number;
  readonly unit: number;
  readonly hue: Hue;
}

/** Draws one block per copy. Blocks that would be too thin to see merge into a bar. */
function Blocks({ count, unit, hue }: BlocksProps) {
  return (
    <path
      d={`M0 0 h${Math.max(1, count * unit)}`}
      strokeWidth={30}
      strokeLinecap="butt"
      strokeDasharray={unit > 3 ? `${0.8 * unit} ${0.2 * unit}` : undefined}
      style={{ stroke: color(hue) }}
    />
  );
}

function Monitor({
  width,
  height,
  hue,
}: Record<"width" | "height", number> & { readonly hue: Hue }) {
  return (
    <>
      <path d={`M-8 ${height / 2} h16 l10 14 h-36 Z`} style={{ fill: EDGE }} />
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={9}
        strokeWidth={5}
        style={{ fill: tint(hue, 0.12), stroke: EDGE }}
      />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [peers, setPeers] = useState(30);
  const [font, unit, count] = [
    width > 500 ? 20 : 13,
    (width - 48) / (SERVER_RATE + peers),
    peers.toLocaleString("en-US"),
  ];
  const desk = 0.84 * height;
  const ways = [
    { name: "Server alone", rate: SERVER_RATE, hue: "orange", mood: "asleep" },
    { name: "Swarm", rate: SERVER_RATE + peers, hue: "blue", mood: "happy" },
  ] as const;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <Scenery y={desk} width={width} height={height - desk} rx={12} fill={SCENERY.sand} />
      <rect y={desk} width={width} height={10} style={{ fill: SCENERY.wood, stroke: EDGE }} />
      <ExampleTag x={width - 8} y={16} anchor="end" size={13} />
      <At x={24} y={0.2 * height}>
        <Text y={-16 - font} anchor="start" text={`Work: ${count} copies`} size={font} />
        <Blocks count={peers} unit={unit} hue="green" />
      </At>
      <At x={24} y={0.41 * height}>
        <Text
          y={-16 - font}
          anchor="start"
          text={`Copies per hour: server ${SERVER_RATE} + peers ${count}`}
          size={font}
        />
        <At x={SERVER_RATE * unit}>
          <Blocks count={peers} unit={unit} hue="blue" />
        </At>
        <Blocks count={SERVER_RATE} unit={unit} hue="orange" />
      </At>
      {ways.map(({ name, rate, hue, mood }, i) => (
        <At key={name} x={(i * width) / 2} y={desk}>
          <At x={0.07 * width} y={-0.07 * width}>
            {peers / rate > 500 ? (
              <Emblem name="skull" size={0.11 * width} />
            ) : (
              <Person id="Alice" size={0.14 * width} mood={mood} />
            )}
            <Emblem
              name={mood === "asleep" ? "zzz" : "video-game"}
              y={(mood === "asleep" ? -0.1 : 0.05) * width}
              size={0.06 * width}
            />
          </At>
          <At x={0.31 * width} y={-0.14 * height - 14}>
            <Monitor width={0.34 * width} height={0.28 * height} hue={hue} />
            <Text y={-0.095 * height} text={name} hue={hue} size={font} />
            <Text y={-0.015 * height} text={formatHours(peers / rate)} size={1.8 * font} />
            <Text
              y={0.08 * height}
              text={`${count} ÷ ${rate.toLocaleString("en-US")}`}
              max={0.33 * width}
              size={Math.min(font, 17)}
              weight={500}
            />
          </At>
        </At>
      ))}
      <Text x={10} y={0.93 * height} anchor="start" text="Peers" size={font} />
      <Thumb
        at={(value) => [width * (0.2 + 0.12 * CROWDS.indexOf(value)), 0.93 * height]}
        dial={createDial("Players", CROWDS, [peers, setPeers], (value) =>
          value.toLocaleString("en-US"),
        )}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A million players need 11 years with the server alone, and just under an hour in a swarm.",
  Picture,
} satisfies Drawing<null>;

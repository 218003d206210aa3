/** The shortest possible wait, as the copies that are needed divided by the copies that can be sent per hour. */
import { useState } from "react";
import type { Bound } from "../../../protocols/peer-to-peer/pictures.ts";
import {
  At,
  color,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Text,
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

function Picture({ facts: { isAdjustable }, width, height }: PictureProps<Bound>) {
  const [chosen, setChosen] = useState(1000);
  const peers = isAdjustable ? chosen : 30;
  const [font, unit, count] = [
    width > 500 ? 20 : 13,
    (width - 48) / (SERVER_RATE + peers),
    peers.toLocaleString("en-US"),
  ];
  const ways = [
    { name: "Server alone", rate: SERVER_RATE, hue: "orange", mood: "asleep" },
    { name: "Swarm", rate: SERVER_RATE + peers, hue: "blue", mood: "happy" },
  ] as const;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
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
        <At key={name} x={width * (0.26 + 0.48 * i)} y={(isAdjustable ? 0.68 : 0.73) * height}>
          <Panel
            x={-0.23 * width}
            y={-0.17 * height}
            width={0.46 * width}
            height={0.34 * height}
            hue={hue}
          />
          <Text y={-0.12 * height} text={name} hue={hue} size={font} />
          <At x={-0.15 * width}>
            {peers / rate > 500 ? (
              <Emblem name="skull" size={3 * font} />
            ) : (
              <Person id="Alice" size={3.6 * font} mood={mood} />
            )}
          </At>
          <Text x={0.06 * width} text={formatHours(peers / rate)} size={1.8 * font} />
          <Text
            y={0.12 * height}
            text={`${count} ÷ ${rate.toLocaleString("en-US")}`}
            size={font}
            weight={500}
          />
        </At>
      ))}
      {isAdjustable && (
        <Thumb
          at={(value) => [width * (0.08 + 0.14 * CROWDS.indexOf(value)), 0.93 * height]}
          dial={createDial("Players", CROWDS, [chosen, setChosen], (value) =>
            value.toLocaleString("en-US"),
          )}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.isAdjustable
      ? "A million players need 11 years with the server alone, and just under an hour in a swarm."
      : "Thirty copies take 3 hours at 10 per hour, and 45 minutes at 40 per hour.",
  Picture,
} satisfies Drawing<Bound>;

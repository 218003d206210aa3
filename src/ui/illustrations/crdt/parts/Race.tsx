/** Two writes crossing between the replicas, with time running down. */
import type { Race as Facts } from "../../../../protocols/crdt/party.ts";
import {
  Arrow,
  Chip,
  color,
  Handle,
  Panel,
  Text,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";
import { hueOfReplica } from "./Contents.tsx";

/** The length of the timelines, in simulated µs. */
const SPAN = 1_050_000;

interface RaceProps {
  readonly race: Facts;
  readonly time: number;
  readonly width: number;
  readonly height: number;
}

/** Draws a timeline beside each board, and each write with its counter. The origin is the top center. */
export function Race({ race: { writes, delay }, time, width, height }: RaceProps) {
  const { isForChild } = useEnvironment();
  const isWide = width > 150;
  const size = isWide ? 16 : 13;
  // A wide panel has its labels outside the timelines, where no arrow can cross them.
  const [half, top] = isWide ? [width / 2 - 84, 48] : [width / 2 - 14, 36];
  const start = writes[0]?.sent ?? time;
  const sideOf = (id: string) => (id === "n1" ? -1 : 1);
  const placeOf = (side: number, elapsed: number): Point => [
    side * half,
    top + ((height - top - 10) * elapsed) / SPAN,
  ];
  return (
    <>
      <Panel x={-width / 2} y={0} width={width} height={height} />
      {["n1", "n2"].map((id) => (
        <g key={id}>
          {isWide && (
            <Text x={sideOf(id) * half} y={18} text={id} size={18} hue={hueOfReplica(id)} />
          )}
          <path
            d={`M${sideOf(id) * half} 34 V${height - 10}`}
            strokeWidth={4}
            opacity={0.4}
            style={{ stroke: color(hueOfReplica(id)) }}
          />
        </g>
      ))}
      <Text y={height - 18} text="time ↓" size={size} hue="gray" />
      <Arrow from={placeOf(1, 0)} to={placeOf(-1, delay)} gap={11} width={1.5} isDashed />
      {writes.map(({ by, sent, arrives }, i) => (
        <Arrow
          key={by}
          from={placeOf(sideOf(by), sent - start)}
          to={placeOf(-sideOf(by), arrives - start)}
          progress={(time - sent) / (arrives - sent)}
          gap={i === 0 ? 11 : 0}
          width={i === 0 ? 5 : 3}
          hue={hueOfReplica(by)}
        />
      ))}
      {writes.map(({ by, text, count, sent, arrives }, i) => {
        const [x, y] = placeOf(sideOf(by), sent - start);
        const hue = hueOfReplica(by);
        // A narrow panel labels the second write under its arrow, clear of the first one.
        const inside =
          i === 0 ? y - 18 : Math.min(placeOf(0, arrives - start)[1] + 16, height - 40);
        return (
          <g key={by}>
            <circle cx={x} cy={y} r={7} style={{ fill: color(hue) }} />
            <Chip
              x={isWide ? x + 47 * sideOf(by) : 4}
              y={isWide ? y : inside}
              text={
                isForChild ? text : isWide ? `${text}\n(${count}, ${by})` : `${text} (${count})`
              }
              size={size}
              hue={hue}
            />
          </g>
        );
      })}
      <Handle setting="set delay" at={(value) => placeOf(-1, value)} isBare />
    </>
  );
}

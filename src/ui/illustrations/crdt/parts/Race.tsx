/** Two writes crossing between the replicas, with time running down. */
import type { Race as Facts } from "../../../../protocols/crdt/party.ts";
import { Arrow, Chip, color, Handle, Text, useEnvironment, type Point } from "../../kit/index.ts";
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
  const size = width > 150 ? 16 : 13;
  const start = writes[0]?.sent ?? time;
  const sideOf = (id: string) => (id === "n1" ? -1 : 1);
  const placeOf = (side: number, elapsed: number): Point => [
    (side * width) / 2,
    (height * elapsed) / SPAN,
  ];
  return (
    <>
      {["n1", "n2"].map((id) => (
        <path
          key={id}
          d={`M${(sideOf(id) * width) / 2} 0 v${height}`}
          strokeWidth={4}
          opacity={0.4}
          style={{ stroke: color(hueOfReplica(id)) }}
        />
      ))}
      <Text y={height - 10} text="time ↓" size={size} hue="gray" />
      <Arrow from={placeOf(1, 0)} to={placeOf(-1, delay)} gap={11} width={1.5} isDashed />
      {writes.map(({ by, sent, arrives }, i) => (
        <Arrow
          key={by}
          from={placeOf(sideOf(by), sent - start)}
          to={placeOf(-sideOf(by), arrives - start)}
          progress={(time - sent) / (arrives - sent)}
          gap={i === 0 ? 11 : 0}
          width={i === 0 ? 5 : 2}
          hue={hueOfReplica(by)}
        />
      ))}
      {writes.map(({ by, text, count, sent }) => {
        const [x, y] = placeOf(sideOf(by), sent - start);
        const hue = hueOfReplica(by);
        return (
          <g key={by}>
            <circle cx={x} cy={y} r={7} style={{ fill: color(hue) }} />
            <Chip
              x={x - 14 * sideOf(by)}
              y={y - size}
              anchor={x < 0 ? "start" : "end"}
              text={isForChild ? text : `${text} (${count})`}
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

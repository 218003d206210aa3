/** Draws the show up close, with the travelers who made it there. In the child's story, it's the soccer game. */
import type { Airport } from "../../../lessons/raft-reads/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  hueOf,
  Person,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { describeTour, Landmark } from "../raft-replication/parts/Skyline.tsx";

const CONFETTI = 44;
/** Each performer has a prop and a line, in the student's story and in the child's. */
const BAND = [
  ["guitar", "Sorry I’m late!"],
  ["drum", "I ran out of\ndrum solos."],
] as const;
const COACHES = [
  ["soccer-ball", "I made it!"],
  ["megaphone", "Go, team!"],
] as const;

function Picture({ facts: { show, clients }, width, height }: PictureProps<Airport>) {
  const { isForChild } = useEnvironment();
  const [person, fan, size] = width > 500 ? [160, 76, 20] : [104, 56, 14];
  const floor = 0.7 * height;
  const fans = Math.floor(width / (0.72 * fan));
  return (
    <>
      <Scenery
        width={width}
        height={height}
        rx={10}
        fill={isForChild ? SCENERY.sky : SCENERY.night}
      />
      <path
        d={`M0 ${floor - 14} H${width} V${height - 10} q0 10 -10 10 H10 q-10 0 -10 -10 Z`}
        style={{ fill: isForChild ? SCENERY.grass : SCENERY.wood }}
      />
      {Array.from({ length: CONFETTI }, (_, i) => (
        <At key={i} x={(width * (i + 1)) / (CONFETTI + 1)} y={12 + ((i * i * 37) % (floor - 40))}>
          <rect
            width={9}
            height={5}
            transform={`rotate(${47 * i})`}
            style={{ fill: color(hueOf(1 + (i % 4))) }}
          />
        </At>
      ))}
      {!isForChild &&
        [0, width].map((x) => {
          const reach = (x === 0 ? 0.13 : -0.13) * width;
          return (
            <path
              key={x}
              d={`M${x} 1 h${reach} q0 ${0.5 * floor} ${-0.7 * reach} ${0.7 * floor} l${0.2 * reach} ${0.3 * floor} H${x} Z`}
              strokeWidth={2}
              style={{ fill: SCENERY.velvet, stroke: EDGE }}
            />
          );
        })}
      {show !== null && (
        <At x={width / 2}>
          <Chip y={0.08 * height} text={`show: ${show}`} hue="good" look="solid" size={size} />
          <Landmark city={show} x={0} y={floor - 14 - 0.3 * person} size={0.7 * person} />
        </At>
      )}
      {(isForChild ? COACHES : BAND).map(([prop, line], i) => {
        const client = clients[i];
        if (show === null || client?.flewTo !== show) return null;
        return (
          <At key={prop} x={(0.26 + 0.48 * i) * width} y={floor}>
            {!isForChild && (
              <path
                d={`M-12 ${-floor} h24 L${0.62 * person} 0 q${-0.62 * person} 30 ${-1.24 * person} 0 Z`}
                opacity={0.5}
                style={{ fill: SCENERY.sun }}
              />
            )}
            <Person id={client.id} mood="happy" y={-0.48 * person} size={person} />
            <Emblem name={prop} x={0.22 * person} y={-0.14 * person} size={0.5 * person} />
            <Bubble y={-1.02 * person} text={line} size={size} />
          </At>
        );
      })}
      {Array.from({ length: fans }, (_, i) => (
        <Person
          key={i}
          look={(i % 5) + 3}
          mood="happy"
          x={8 + ((width - 16) * (i + 0.5)) / fans}
          y={height - (0.56 + 0.14 * (i % 2)) * fan}
          size={fan}
        />
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => describeTour(facts),
  Picture,
} satisfies Drawing<Airport>;

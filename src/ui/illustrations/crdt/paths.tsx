/** The lattice of a counter's states, with the path that each replica took through it. */
import type { Paths } from "../../../protocols/crdt/party.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  FAINT,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { hueOfReplica } from "./parts/Contents.tsx";

/** How far each replica's arrows bend, so that a shared step shows both. */
const BENDS: Readonly<Record<string, number>> = { n1: -22, n2: 22, n3: 0 };
const MAX_ENTRY = 3;

const upTo = (last: number) => Array.from({ length: last + 1 }, (_, i) => i);

function Picture({ facts, width, height }: PictureProps<Paths>) {
  const paths = Object.entries(facts);
  const states = paths.flatMap(([, path]) => path);
  const [right, top] = [0, 1].map((axis) =>
    Math.min(MAX_ENTRY, Math.max(1, ...states.map((one) => one[axis]!))),
  ) as [number, number];
  const [radius, size] = width > 500 ? [48, 18] : [32, 13];
  const placeOf = ([x, y]: Point): Point => [
    (0.12 + (0.76 * Math.min(x, right)) / right) * width,
    (0.8 - (0.56 * Math.min(y, top)) / top) * height,
  ];
  const isAt = (x: number, y: number) =>
    paths.filter(([, path]) => path.at(-1)![0] === x && path.at(-1)![1] === y);
  return (
    <>
      <path
        d={[
          ...upTo(right).map((x) => `M${placeOf([x, 0]).join()} L${placeOf([x, top]).join()}`),
          ...upTo(top).map((y) => `M${placeOf([0, y]).join()} L${placeOf([right, y]).join()}`),
        ].join(" ")}
        strokeDasharray="2 6"
        strokeWidth={2}
        style={{ stroke: FAINT }}
      />
      {upTo(right).flatMap((x) =>
        upTo(top).map((y) => {
          const here = isAt(x, y);
          const isShared = here.length === paths.length;
          return (
            <At key={`${x} ${y}`} x={placeOf([x, y])[0]} y={placeOf([x, y])[1]}>
              <circle
                r={radius}
                strokeWidth={isShared ? 4 : 2}
                style={{
                  fill: isShared ? tint("good", 0.25) : SURFACE,
                  stroke: isShared ? color("good") : EDGE,
                }}
              />
              <Text text={`n1 = ${x}\nn2 = ${y}`} size={size} />
              {x + y === 0 && here.length === 0 && (
                <Text y={radius + 16} text="start" size={size} hue="gray" />
              )}
              {here.length > 0 && (
                <Chip
                  y={(y === 0 ? 1 : -1) * (radius + 16)}
                  text={isShared ? "all three" : here.map(([id]) => id).join(", ")}
                  hue={isShared ? "good" : "gray"}
                  look="solid"
                  size={size}
                />
              )}
            </At>
          );
        }),
      )}
      {paths.flatMap(([id, path]) =>
        path.slice(1).map((state, i) => {
          const [from, to] = [placeOf(path[i]!), placeOf(state)];
          const bend = (BENDS[id] ?? 0) * (Math.abs(state[0] - path[i]![0]) > 1 ? radius / 14 : 1);
          const [x, y] = along(from, to, 0.5, bend);
          return (
            <g key={`${id} ${i}`}>
              <Arrow
                from={from}
                to={to}
                bend={bend}
                gap={radius + 3}
                hue={hueOfReplica(id)}
                width={4}
              />
              <Chip x={x} y={y} text={id} hue={hueOfReplica(id)} look="solid" size={size} />
            </g>
          );
        }),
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
    Object.entries(facts)
      .map(
        ([id, path]) =>
          `${id} went through ${path.map((state) => state.join(" + ")).join(", then ")}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Paths>;

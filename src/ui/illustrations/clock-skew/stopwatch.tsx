/** A wall clock and a monotonic clock each measure the time between two writes. */
import type { Stopwatch } from "../../../protocols/hybrid-logical-clocks/readings.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  hueOf,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Face, TURN } from "./parts/Face.tsx";
import { readingOf, readout } from "./parts/Shop.tsx";

const CLOCKS = [
  { kind: "wall", name: "A’s wall clock" },
  { kind: "monotonic", name: "A’s monotonic clock" },
] as const;

/** A wall clock's rim and a stopwatch's button, for a face with a radius of 100. */
const RIM = "M-112 0 a112 112 0 1 0 224 0 a112 112 0 1 0 -224 0";
const CROWN = "M-10 -95 v-14 h-14 v-14 h48 v14 h-14 v14 Z";

const elapsed = ([first, second]: Stopwatch, kind: "wall" | "monotonic"): number =>
  first && second ? second[kind] - first[kind] : 0;

function Picture({ facts, width, height, time }: PictureProps<Stopwatch>) {
  const size = width > 500 ? 22 : 15;
  const radius = (width > 500 ? 0.2 : 0.19) * height;
  const clock = useEnvironment().nodeOf("n1")?.clock;
  const [first, second] = facts;
  // The hands run from the first write, and they stop at the second.
  const now = second ?? {
    wall: readingOf(clock, time),
    monotonic: first ? first.monotonic + ((time - first.at) * (clock?.rate ?? 1e6)) / 1e6 : time,
  };
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <rect
        y={0.63 * height}
        width={width}
        height={0.37 * height}
        style={{ fill: SCENERY.paper }}
      />
      {CLOCKS.map(({ kind, name }, i) => {
        const start = (first ?? now)[kind];
        const span = now[kind] - start;
        return (
          <At key={kind} x={width * (0.26 + 0.48 * i)}>
            <At y={0.42 * height}>
              <path
                d={kind === "wall" ? RIM : CROWN}
                transform={`scale(${radius / 100})`}
                strokeWidth={4}
                style={{ fill: tint(kind === "wall" ? "orange" : "blue", 0.6), stroke: EDGE }}
              />
              <Face
                radius={radius}
                reading={now[kind]}
                from={start}
                hue={span < 0 ? "bad" : "good"}
              />
              {facts.map((write, row) => (
                <g key={row} transform={`rotate(${(360 * write[kind]) / TURN})`}>
                  <circle
                    cy={-radius}
                    r={0.5 * size}
                    strokeWidth={2.5}
                    style={{ fill: color(hueOf(write.value)), stroke: SURFACE }}
                  />
                </g>
              ))}
            </At>
            <Bubble
              y={0.16 * height}
              text={span < 0 ? `Minus ${readout(-span)}!` : readout(span)}
              hue={span < 0 ? "bad" : "good"}
              size={1.35 * size}
            />
            <Text y={0.7 * height} text={name} size={size} />
            {facts.map((write, row) => (
              <Chip
                key={row}
                y={(0.8 + 0.11 * row) * height}
                text={`${write.value} at ${readout(write[kind])}`}
                hue={hueOf(write.value)}
                size={size}
                look="solid"
                width={8 * size}
              />
            ))}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    CLOCKS.map(({ kind, name }) => `${name} measures ${readout(elapsed(facts, kind))}.`).join(" "),
  Picture,
} satisfies Drawing<Stopwatch>;

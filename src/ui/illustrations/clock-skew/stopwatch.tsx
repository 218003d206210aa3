/** A wall clock and a monotonic clock each measure the time between two writes. */
import type { Stopwatch } from "../../../protocols/hybrid-logical-clocks/readings.ts";
import {
  At,
  Bubble,
  Chip,
  Emblem,
  hueOf,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { readout } from "./parts/Shop.tsx";

const CLOCKS = [
  { kind: "wall", name: "A’s wall clock", emblem: "alarm-clock" },
  { kind: "monotonic", name: "A’s monotonic clock", emblem: "stopwatch" },
] as const;

const elapsed = ([first, second]: Stopwatch, kind: "wall" | "monotonic"): number =>
  first && second ? second[kind] - first[kind] : 0;

function Picture({ facts, width, height }: PictureProps<Stopwatch>) {
  const size = width > 500 ? 22 : 15;
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <rect
        y={0.63 * height}
        width={width}
        height={0.37 * height}
        style={{ fill: SCENERY.paper }}
      />
      {CLOCKS.map(({ kind, name, emblem }, i) => {
        const span = elapsed(facts, kind);
        return (
          <At key={kind} x={width * (0.26 + 0.48 * i)}>
            <At y={0.45 * height} rotate={span < 0 ? -18 : 0}>
              <Emblem name={emblem} size={0.4 * height} />
            </At>
            <Bubble
              y={0.22 * height}
              text={span < 0 ? `Minus ${readout(-span)}!` : readout(span)}
              hue={span < 0 ? "bad" : "good"}
              size={1.5 * size}
            />
            <Text y={0.7 * height} text={name} size={size} />
            {facts.map((write, row) => (
              <Chip
                key={row}
                y={(0.8 + 0.11 * row) * height}
                text={`${write.value} at ${readout(write[kind])}`}
                hue={hueOf(write.value)}
                size={size}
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

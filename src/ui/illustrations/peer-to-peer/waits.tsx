/** Crowds of three sizes, each with a stopwatch for every hour that it waits with and without a swarm. */
import type { Waits } from "../../../protocols/peer-to-peer/metrics.ts";
import {
  At,
  Chip,
  Explained,
  Head,
  SCENERY,
  Text,
  Timer,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const [MAX_HOURS, PER_ROW, PER_HEAD] = [10, 5, 10];

const format = (minutes: number): string =>
  minutes < 60
    ? `${Math.round(minutes)} min`
    : `${Math.round(minutes / 60)} hour${minutes < 90 ? "" : "s"}`;

/** Returns the places of `count` items in rows that are centered on the origin. */
const gridOf = (count: number, pitch: number) =>
  Array.from({ length: count }, (_, i) => ({
    x: pitch * ((i % PER_ROW) - (Math.min(count, PER_ROW) - 1) / 2),
    y: 1.1 * pitch * (Math.floor(i / PER_ROW) - (Math.ceil(count / PER_ROW) - 1) / 2),
  }));

const COLUMNS = [
  { way: "alone", title: "Server alone", at: 0.53, hue: "orange" },
  { way: "swarm", title: "Swarm", at: 0.86, hue: "blue" },
] as const;

function Picture({ facts: { crowds }, width, height }: PictureProps<Waits>) {
  const [pitch, size, top] = width > 500 ? [42, 18, 44] : [27, 13, 32];
  const row = (height - top) / crowds.length;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      {COLUMNS.map(({ title, at, hue }) => (
        <Chip
          key={title}
          x={at * width}
          y={top / 2}
          text={title}
          hue={hue}
          look="solid"
          size={size}
        />
      ))}
      {crowds.map((crowd, n) => (
        <At key={crowd.count} y={top + n * row}>
          <rect x={6} width={width - 12} height={row - 6} rx={10} style={{ fill: SCENERY.paper }} />
          <At x={0.18 * width} y={0.4 * row}>
            {gridOf(crowd.count / PER_HEAD, 0.82 * pitch).map((place, i) => (
              <Explained key={i} as="Face: ten players">
                <Head {...place} look={i + n} size={0.75 * pitch} mood="happy" />
              </Explained>
            ))}
            <Text y={0.43 * row} text={`${crowd.count} players`} size={size} />
          </At>
          {COLUMNS.map(({ way, at, hue }) => (
            <At key={way} x={at * width} y={0.4 * row}>
              {gridOf(Math.min(MAX_HOURS, Math.ceil(crowd[way] / 60)), pitch).map((place, i) => (
                <Explained key={i} as="Full stopwatch: one hour of waiting">
                  <Timer {...place} left={crowd[way] / 60 - i} hue={hue} size={0.9 * pitch} />
                </Explained>
              ))}
              <Text y={0.43 * row} text={format(crowd[way])} hue={hue} size={size} />
            </At>
          ))}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.crowds
      .map(
        ({ count, alone, swarm }) =>
          `${count} players need ${format(alone)} with the server alone, and ${format(swarm)} in a swarm.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Waits>;

/** A flooded query as ripples: one ring of peers per hop, and the ones beyond the TTL outside. */
import type { Flood } from "../../../protocols/peer-to-peer/searches.ts";
import {
  Chip,
  color,
  Head,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";

const HUES = ["orange", "blue", "green"] as const;
/** Each hop's distance from the center, as a fraction of the last one's. */
const RADII = [0.36, 0.72, 1];

function Picture({ facts: { hops, missed }, width, height }: PictureProps<Flood>) {
  const isWide = width > 500;
  const [cx, cy] = [width / 2, (height - 34) / 2];
  const head = isWide ? 25 : 15;
  const [rx, ry] = [cx - (isWide ? 60 : 24), cy - head];
  const placeOf = (hop: number, index: number): Point => {
    if (hop < 0) return [cx, cy];
    const angle = (2 * Math.PI * (index + 0.5)) / hops[hop]!.length;
    return [cx + RADII[hop]! * rx * Math.sin(angle), cy - RADII[hop]! * ry * Math.cos(angle)];
  };
  /** Returns whether a peer got the query by way of the first neighbor. More lines than those would be a tangle. */
  const isTraced = (hop: number, index: number): boolean =>
    hop === 0 ? index === 0 : isTraced(hop - 1, hops[hop]![index]!);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      {[2, 1, 0].map((hop) => (
        <ellipse
          key={hop}
          cx={cx}
          cy={cy}
          rx={RADII[hop]! * rx + 0.7 * head}
          ry={RADII[hop]! * ry + 0.7 * head}
          style={{ fill: tint(HUES[hop]!, 0.22) }}
        />
      ))}
      {hops.flatMap((askers, hop) =>
        askers.map(
          (asker, i) =>
            (hop === 0 || isTraced(hop, i)) && (
              <polyline
                key={`${hop} ${i}`}
                points={[placeOf(hop - 1, asker), placeOf(hop, i)].join(" ")}
                strokeWidth={3 - hop * 0.9}
                style={{ stroke: color(HUES[hop]!) }}
              />
            ),
        ),
      )}
      {hops.flatMap((askers, hop) =>
        askers.map((_, i) => {
          const [x, y] = placeOf(hop, i);
          return <Head key={`${hop} ${i}`} look={i + hop} x={x} y={y} size={head} />;
        }),
      )}
      <Head x={cx} y={cy} size={2 * head} />
      {Array.from({ length: Math.min(missed, 3) }, (_, i) => (
        <Head
          key={i}
          look={i + 2}
          mood="asleep"
          x={(1 + 1.2 * i) * head}
          y={head + 22}
          size={head}
        />
      ))}
      <Text x={8} y={14} anchor="start" text={`${missed} missed`} size={isWide ? 16 : 13} />
      {hops.map(({ length }, hop) => (
        <Chip
          key={hop}
          x={cx + (hop - 1) * (isWide ? 160 : 116)}
          y={height - 18}
          text={`Hop ${hop + 1}: +${length}`}
          hue={HUES[hop]}
          size={isWide ? 17 : 14}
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
  describe: ({ facts }) =>
    `The hops reach ${facts.hops.map(({ length }) => length).join(", ")} new peers, and miss ${facts.missed}.`,
  Picture,
} satisfies Drawing<Flood>;

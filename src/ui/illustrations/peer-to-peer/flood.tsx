/** A flooded query as ripples: one ring of peers per hop, the reply's way back, and the peers beyond the TTL. */
import type { Flood } from "../../../protocols/peer-to-peer/searches.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  Explained,
  FAINT,
  Head,
  SCENERY,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";

/** Each ring's distance from the center, as a fraction of the last one's. */
const RADII = [0.33, 0.55, 0.78, 1];

function Picture({ facts: { rings, holder }, width, height }: PictureProps<Flood>) {
  const isWide = width > 500;
  const [cx, cy] = [width / 2, (height - 36) / 2];
  const head = isWide ? 32 : 20;
  const [rx, ry] = [cx - head, cy - 0.6 * head];
  const unit = isWide ? " peers" : "";
  const ttl = rings.length - 1;
  const placeOf = (hop: number, index: number): Point => {
    if (hop < 0) return [cx, cy];
    const angle = (2 * Math.PI * (index + 0.5)) / rings[hop]!;
    return [cx + RADII[hop]! * rx * Math.sin(angle), cy - RADII[hop]! * ry * Math.cos(angle)];
  };
  const peers = rings.flatMap((count, hop) =>
    Array.from({ length: count }, (_, i) => ({
      key: `${hop} ${i}`,
      // Only Alice has look 0, and only the holder has Bob's.
      look: hop === ttl - 1 && i === holder ? 1 : 3 + ((i + 3 * hop) % 5),
      at: placeOf(hop, i),
      asker: placeOf(hop - 1, Math.floor(i / 2)),
      isAsked: hop < ttl,
      isOnWayBack: hop < ttl && i === Math.floor(holder / 2 ** (ttl - 1 - hop)),
    })),
  );
  const [x, y] = placeOf(ttl - 1, holder);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      {[2, 1, 0].map((hop) => (
        <ellipse
          key={hop}
          cx={cx}
          cy={cy}
          rx={RADII[hop]! * rx + 0.6 * head}
          ry={RADII[hop]! * ry + 0.6 * head}
          style={{ fill: tint("blue", 0.24 - 0.07 * hop) }}
        />
      ))}
      {peers.map(({ key, at, asker, isAsked, isOnWayBack }) =>
        isAsked ? (
          <g key={key}>
            <Arrow from={asker} to={at} gap={0.55 * head} hue="blue" width={isWide ? 2.5 : 1.5} />
            {isOnWayBack && (
              <Arrow
                from={at}
                to={asker}
                bend={0.6 * head}
                gap={0.6 * head}
                hue="good"
                width={isWide ? 4 : 2.5}
              />
            )}
          </g>
        ) : (
          <polyline
            key={key}
            points={[asker, at].join(" ")}
            strokeDasharray="3 4"
            style={{ stroke: FAINT }}
          />
        ),
      )}
      {peers.map(({ key, look, at, isAsked, isOnWayBack }) => (
        <Explained key={key} as={!isAsked && "Missed peer: beyond the query’s hop limit (TTL)"}>
          <At x={at[0]} y={at[1]} opacity={isAsked ? 1 : 0.5}>
            <Head
              look={look}
              size={isAsked ? head : 0.75 * head}
              mood={isOnWayBack ? "happy" : isAsked ? "neutral" : "asleep"}
            />
          </At>
        </Explained>
      ))}
      <Head id="Alice" x={cx} y={cy} size={1.25 * head} mood="happy" />
      {isWide && <Chip x={cx} y={cy - 1.1 * head} text="Alice" hue="blue" look="solid" />}
      <Emblem name="video-game" x={x + 0.85 * head} y={y + 0.2 * head} size={head} />
      <Bubble x={x} y={y - 0.6 * head} text="Here!" hue="good" size={isWide ? 16 : 13} />
      {rings.map((count, hop) => (
        <Chip
          key={hop}
          x={(width * (hop + 0.5)) / rings.length}
          y={height - 20}
          text={hop < ttl ? `Hop ${hop + 1}: ${count}${unit}` : `Missed: ${count}${unit}`}
          hue={hop < ttl ? "blue" : "gray"}
          size={isWide ? 17 : 13}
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
  describe: ({ facts: { rings } }) =>
    `The hops reach ${rings.slice(0, -1).join(", ")} new peers, and miss ${rings.at(-1)}. A peer in the last hop has the file.`,
  Picture,
} satisfies Drawing<Flood>;

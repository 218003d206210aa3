/** A flooded query as ripples: one ring of peers per hop, the reply's way back, and the peers beyond the TTL. */
import { useState } from "react";
import type { Flood } from "../../../protocols/peer-to-peer/searches.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Explained,
  FAINT,
  Head,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";

/** How many hops away the file is. */
const DISTANCE = 3;

/** Each ring's distance from the center, as a fraction of the last one's. */
const RADII = [0.33, 0.55, 0.78, 1];

function Picture({ facts: { rings, holder }, width, height }: PictureProps<Flood>) {
  const isWide = width > 500;
  const [cx, cy] = [width / 2, (height - 72) / 2];
  const head = isWide ? 32 : 20;
  const [rx, ry] = [cx - head, cy - 0.6 * head];
  const [ttl, setTtl] = useState(2);
  const asked = rings.slice(0, ttl);
  const verdict = ttl < DISTANCE ? "Not found." : ttl > DISTANCE ? "Overkill!" : "Just right!";
  const placeOf = (hop: number, index: number): Point => {
    if (hop < 0) return [cx, cy];
    const angle = (2 * Math.PI * (index + 0.5)) / rings[hop]!;
    return [cx + RADII[hop]! * rx * Math.sin(angle), cy - RADII[hop]! * ry * Math.cos(angle)];
  };
  const peers = rings.flatMap((count, hop) =>
    Array.from({ length: count }, (_, i) => ({
      key: `${hop} ${i}`,
      // Only Alice has look 0, and only the holder has Bob's.
      look: hop === DISTANCE - 1 && i === holder ? 1 : 3 + ((i + 3 * hop) % 5),
      at: placeOf(hop, i),
      asker: placeOf(hop - 1, Math.floor(i / 2)),
      isAsked: hop < ttl,
      isOnWayBack:
        ttl >= DISTANCE && hop < DISTANCE && i === Math.floor(holder / 2 ** (DISTANCE - 1 - hop)),
    })),
  );
  const [x, y] = placeOf(DISTANCE - 1, holder);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {[3, 2, 1, 0].slice(-ttl).map((hop) => (
        <ellipse
          key={hop}
          cx={cx}
          cy={cy}
          rx={RADII[hop]! * rx + 0.6 * head}
          ry={RADII[hop]! * ry + 0.6 * head}
          style={{ fill: tint("blue", 0.24 - 0.06 * hop) }}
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
      {ttl >= DISTANCE && (
        <Bubble x={x} y={y - 0.6 * head} text="Here!" hue="good" size={isWide ? 16 : 13} />
      )}
      <Chip
        x={cx}
        y={height - 54}
        text={`${verdict} ${isWide ? "Peers bothered" : "Asked"}: ${asked.join(" + ")}${ttl > 1 ? ` = ${asked.reduce((sum, count) => sum + count)}` : ""}`}
        hue={ttl === DISTANCE ? "good" : "warning"}
        size={isWide ? 17 : 13}
      />
      <Text x={0.22 * width} y={height - 20} text={`TTL: ${ttl}`} size={17} />
      <Thumb
        at={(value) => [width * (0.22 + 0.14 * value), height - 20]}
        dial={createDial("Hop limit", [1, 2, 3, 4], [ttl, setTtl])}
      />
      <Cheer when={ttl === DISTANCE} />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { rings } }) =>
    `The hops reach ${rings.join(", ")} new peers. The file is ${DISTANCE} hops away.`,
  Picture,
} satisfies Drawing<Flood>;

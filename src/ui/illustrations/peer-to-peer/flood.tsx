/** A flooded query as ripples: one ring of peers per hop, the reply's way back, and the peers beyond the TTL. */
import { useState } from "react";
import type { Flood } from "../../../protocols/peer-to-peer/searches.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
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
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";

/** Each ring's distance from the center, as a fraction of the last one's. */
const RADII = [0.33, 0.55, 0.78, 1];

/** Returns how many hops away the nearest holder is. */
const distanceTo = (holders: Flood["files"][number]["holders"]): number =>
  1 + Math.min(...holders.map(([ring]) => ring));

function Overlay({ facts: { rings, files, hasLimit }, width, height }: PictureProps<Flood>) {
  const isWide = width > 500;
  const [cx, cy] = [width / 2, (height - (hasLimit ? 72 : 40)) / 2];
  const head = isWide ? 32 : 20;
  const [rx, ry] = [cx - head, cy - 0.6 * head];
  const [round, setRound] = useState(0);
  const [ttl, setTtl] = useState(1);
  // The flood stays hidden until the learner commits to a hop limit.
  const [reach, setReach] = useState(hasLimit ? 0 : rings.length);
  const { name, holders } = files[round]!;
  const distance = distanceTo(holders);
  const found = holders.filter(([ring]) => ring < reach);
  const asked = rings.slice(0, reach);
  const isRight = reach === distance;
  const isSolved = isRight && round === files.length - 1;
  const verdict = reach < distance ? "Not found." : isRight ? "Just right!" : "Overkill!";
  const action = isRight ? "Next file" : "Search";
  function press(): void {
    setReach(isRight ? 0 : ttl);
    if (isRight) setRound(round + 1);
  }
  function changeTtl(value: number): void {
    setTtl(value);
    if (value !== ttl) setReach(0);
  }
  const placeOf = (hop: number, index: number): Point => {
    if (hop < 0) return [cx, cy];
    const angle = (2 * Math.PI * (index + 0.5)) / rings[hop]!;
    return [cx + RADII[hop]! * rx * Math.sin(angle), cy - RADII[hop]! * ry * Math.cos(angle)];
  };
  const peers = rings.flatMap((count, hop) =>
    Array.from({ length: count }, (_, i) => ({
      key: `${hop} ${i}`,
      // The first three looks belong to Alice, Bob, and Carol.
      look: 3 + ((i + 3 * hop) % 5),
      at: placeOf(hop, i),
      asker: placeOf(hop - 1, Math.floor(i / 2)),
      isAsked: hop < reach,
      isWasted: hop < reach && hop >= distance,
      isOnWayBack: found.some(([ring, index]) => hop <= ring && i === index >> (ring - hop)),
    })),
  );
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {[3, 2, 1, 0]
        .filter((hop) => hop < reach)
        .map((hop) => (
          <ellipse
            key={hop}
            cx={cx}
            cy={cy}
            rx={RADII[hop]! * rx + 0.6 * head}
            ry={RADII[hop]! * ry + 0.6 * head}
            style={{ fill: tint("blue", 0.24 - 0.06 * hop) }}
          />
        ))}
      {peers.map(({ key, at, asker, isAsked, isWasted, isOnWayBack }) =>
        isAsked ? (
          <g key={key}>
            <Arrow
              from={asker}
              to={at}
              gap={0.55 * head}
              hue={isWasted ? "orange" : "blue"}
              width={isWide ? 2.5 : 1.5}
            />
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
            strokeWidth={2}
            strokeDasharray={reach > 0 ? "3 4" : undefined}
            style={{ stroke: FAINT }}
          />
        ),
      )}
      {holders.map(([ring, index]) => {
        const [x, y] = placeOf(ring, index);
        return (
          <circle
            key={`${ring} ${index}`}
            cx={x}
            cy={y}
            r={0.6 * head}
            strokeWidth={2.5}
            style={{ fill: tint("good", 0.35), stroke: color("good") }}
          />
        );
      })}
      {peers.map(({ key, look, at, isAsked, isWasted, isOnWayBack }) => (
        <Explained
          key={key}
          as={
            isWasted
              ? "Bothered for nothing: a closer peer has the file"
              : !isAsked && reach > 0 && "Missed peer: beyond the query’s hop limit (TTL)"
          }
        >
          <At x={at[0]} y={at[1]} opacity={isAsked || reach === 0 ? 1 : 0.5}>
            <Head
              look={look}
              size={isAsked ? head : 0.75 * head}
              mood={
                isOnWayBack
                  ? "happy"
                  : isWasted
                    ? "worried"
                    : isAsked || reach === 0
                      ? "neutral"
                      : "asleep"
              }
            />
          </At>
        </Explained>
      ))}
      <Head
        id="Alice"
        x={cx}
        y={cy}
        size={1.25 * head}
        mood={reach === 0 ? "neutral" : reach < distance ? "sad" : "happy"}
      />
      {isWide && <Chip x={cx} y={cy - 1.1 * head} text="Alice" hue="blue" look="solid" />}
      {holders.map(([ring, index]) => {
        const [x, y] = placeOf(ring, index);
        return (
          <g key={`${ring} ${index}`}>
            <Emblem name="video-game" x={x + 0.5 * head} y={y + 0.5 * head} size={0.8 * head} />
            {ring < reach && (
              <Bubble x={x} y={y - 0.6 * head} text="Here!" hue="good" size={isWide ? 16 : 13} />
            )}
          </g>
        );
      })}
      <Chip
        x={cx}
        y={height - (hasLimit ? 56 : 20)}
        text={
          reach === 0
            ? `File ${round + 1} of ${files.length}: find ${name}.`
            : `${hasLimit ? verdict : "Found it!"} ${isWide ? "Peers bothered" : "Asked"}: ${asked.join(" + ")}${reach > 1 ? ` = ${asked.reduce((sum, count) => sum + count)}` : ""}`
        }
        hue={reach === 0 ? "blue" : isRight ? "good" : "warning"}
        size={isWide ? 17 : 13}
      />
      {hasLimit && (
        <>
          <Text x={0.13 * width} y={height - 20} text={`TTL: ${ttl}`} size={17} />
          <Thumb
            at={(value) => [width * (0.16 + 0.11 * value), height - 20]}
            dial={createDial("Hop limit", [1, 2, 3, 4], [ttl, changeTtl])}
          />
          {!isSolved && (
            <At x={0.82 * width} y={height - 20}>
              <Button label={action} width={isWide ? 140 : 104} height={34} onPress={press}>
                <Text text={action} size={17} hue="blue" weight={800} />
              </Button>
            </At>
          )}
          <Cheer when={isSolved} />
        </>
      )}
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

function Picture(props: PictureProps<Flood>) {
  return <Overlay key={String(props.facts.hasLimit)} {...props} />;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { rings, files } }) =>
    `The hops reach ${rings.join(", ")} new peers. ${files.map(({ name, holders }) => `The nearest copy of ${name} is ${distanceTo(holders)} hops away.`).join(" ")}`,
  Picture,
} satisfies Drawing<Flood>;

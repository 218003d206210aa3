/** A lookup in a DHT: the ring of peers and the route to the key's owner. */
import type { Lookup } from "../../../protocols/peer-to-peer/searches.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  FAINT,
  Head,
  Panel,
  SURFACE,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Arc, FileMarker, Peer, ringOf, Track } from "./parts/Ring.tsx";

/** Neighbors' arcs alternate among these colors, so that green stays unique to the key's owner. */
const ARC_HUES: readonly Hue[] = ["purple", "orange", "blue"];

function Picture({ facts, width, height }: PictureProps<Lookup>) {
  const { topic, size, peers, key, owner, route, fingers, holders } = facts;
  const isWide = width > 500;
  const ring = ringOf(size, width, height);
  const { cx, cy, radius, disc, placeOf, column } = ring;
  const isDone = route.includes(owner);
  const before = peers[peers.indexOf(owner) - 1]!;
  const hueAt = (peer: number): Hue =>
    peer === owner ? "good" : ARC_HUES[peers.indexOf(peer) % ARC_HUES.length]!;
  const hueOfPeer = (peer: number): Hue => {
    if (topic === "owner" || (isDone && peer === owner)) return hueAt(peer);
    return route.includes(peer) ? "orange" : "gray";
  };
  const [row, font] = isWide ? [44, 17] : [34, 13];
  return (
    <>
      <Track ring={ring} />
      {/* Each peer owns the arc that leads up to it. A lookup needs only the key's arc. */}
      {peers.map(
        (peer, i) =>
          (topic === "owner" || (isDone && peer === owner)) && (
            <Arc key={peer} ring={ring} from={peers.at(i - 1)!} to={peer} hue={hueAt(peer)} />
          ),
      )}
      {topic === "shortcuts" &&
        [...new Set(fingers)]
          .filter((peer) => peer !== route[1])
          .map((peer) => (
            <Arrow
              key={peer}
              from={placeOf(route[0]!)}
              to={placeOf(peer)}
              bend={-0.14 * radius}
              gap={disc + 2}
              hue="gray"
              width={2}
            />
          ))}
      {route.slice(1).map((peer, i) => (
        <Arrow
          key={peer}
          from={placeOf(route[i]!)}
          to={placeOf(peer)}
          bend={i === 0 && topic === "shortcuts" ? -0.08 * radius : -0.24 * radius}
          gap={disc + 2}
          hue="orange"
          width={isWide ? 4 : 3}
        />
      ))}
      <FileMarker ring={ring} number={key} />
      {peers.map((peer) => (
        <Peer
          key={peer}
          ring={ring}
          number={peer}
          name={peer === route[0] ? "Alice" : undefined}
          hue={hueOfPeer(peer)}
        />
      ))}
      {isDone && (
        <Chip
          x={cx - 0.14 * radius}
          y={cy - 0.62 * radius}
          text={`“Ask ${holders.join("\nor ")}.”`}
          hue="good"
          size={font}
        />
      )}
      {topic === "numbers" && (
        <At x={cx} y={cy}>
          <Head id="Alice" y={-1.9 * row} size={row} mood="happy" />
          <Text
            y={-0.95 * row}
            text={`hash(“Alice”) = ${route[0]}`}
            hue="orange"
            size={isWide ? 20 : font}
          />
          <Emblem name="video-game" y={0.35 * row} size={row} />
          <Text
            y={1.2 * row}
            text={`hash(“update”) = ${key}`}
            hue="good"
            size={isWide ? 20 : font}
          />
        </At>
      )}
      {(topic === "walk" || topic === "shortcuts") && (
        <Chip
          x={column}
          y={topic === "walk" ? cy : cy + 3.8 * row}
          text={`${route.length - 1} hops`}
          hue="warning"
          look="solid"
          size={1.4 * font}
        />
      )}
      {topic === "shortcuts" && (
        <At x={column} y={cy - 3 * row}>
          <Text y={-0.4 * row} text={`Distance\nleft to ${key}`} size={font} />
          {route.map((peer, i) => {
            const distance = peer === owner ? 0 : key - peer;
            const length = isWide ? 170 : 84;
            return (
              <At key={peer} x={-length / 2} y={(1.45 * i + 0.9) * row}>
                <Text
                  anchor="start"
                  text={`${isWide ? "Peer" : "At"} ${peer}: ${peer === owner ? "found" : `${distance} left`}`}
                  size={font}
                  hue={peer === owner ? "good" : undefined}
                />
                <rect
                  y={0.8 * font}
                  width={length}
                  height={font}
                  rx={4}
                  style={{ fill: SURFACE, stroke: FAINT }}
                />
                <rect
                  y={0.8 * font}
                  width={(length * distance) / (key - route[0]!)}
                  height={font}
                  rx={4}
                  style={{ fill: color("orange") }}
                />
              </At>
            );
          })}
        </At>
      )}
      {topic === "owner" && (
        <>
          {isWide && (
            <At x={column} y={cy - 70}>
              <Panel x={-80} y={-36} width={160} height={84 + 56 * holders.length} hue="good" />
              <Text text={`Peer ${owner}’s list:\nwho has file ${key}`} size={font} />
              {holders.map((name, i) => (
                <At key={name} y={62 + 56 * i}>
                  <Head id={name} x={-34} size={42} mood="happy" />
                  <Text anchor="start" text={name} size={font} />
                </At>
              ))}
            </At>
          )}
          {!isWide && (
            <Text
              x={cx}
              y={cy + 34}
              text={`File ${key}’s listing:\n${holders.join(" and ")}`}
              size={font}
            />
          )}
          <Chip
            x={cx}
            y={cy}
            text={`Peer ${owner} owns ${before + 1} to ${owner}`}
            hue="good"
            size={font}
          />
        </>
      )}
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `Peer ${facts.owner} owns ${facts.key}. So far, the lookup has visited peers ${facts.route.join(", ")}.`,
  Picture,
} satisfies Drawing<Lookup>;

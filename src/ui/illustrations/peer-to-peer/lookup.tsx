/** A lookup in a DHT: the ring of peers and the route to the key's owner. */
import type { Lookup } from "../../../protocols/peer-to-peer/searches.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  FAINT,
  Head,
  Panel,
  SCENERY,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";

function Picture({ facts, width, height }: PictureProps<Lookup>) {
  const { size, peers, key, owner, route, fingers, holders } = facts;
  const isWide = width > 500;
  const [cx, cy, radius, disc] = isWide ? [284, 225, 170, 23] : [132, 180, 116, 14];
  const placeOf = (number: number, r = radius): Point => {
    const angle = (2 * Math.PI * number) / size;
    return [cx + r * Math.sin(angle), cy - r * Math.cos(angle)];
  };
  const isDone = route.includes(owner);
  const before = peers[peers.indexOf(owner) - 1]!;
  const [keyX, keyY] = placeOf(key, radius + (isWide ? 96 : 0));
  const [dotX, dotY] = placeOf(key);
  const photo: Point = isWide ? [keyX, keyY] : [32, 40];
  const [column, row, font] = isWide ? [width - 104, 44, 17] : [width - 52, 34, 13];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <circle cx={cx} cy={cy} r={radius} strokeWidth={8} style={{ fill: SURFACE, stroke: FAINT }} />
      <path
        d={`M${placeOf(before).join(" ")} A${radius} ${radius} 0 0 1 ${placeOf(owner).join(" ")}`}
        strokeWidth={10}
        style={{ fill: "none", stroke: tint("good", 0.6) }}
      />
      {isDone &&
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
          bend={i === 0 ? -0.08 * radius : -0.24 * radius}
          gap={disc + 2}
          hue="orange"
          width={isWide ? 4 : 3}
        />
      ))}
      <polyline
        points={[photo, [dotX, dotY]].join(" ")}
        strokeWidth={2}
        style={{ stroke: color("good") }}
      />
      <circle cx={dotX} cy={dotY} r={5} style={{ fill: color("good") }} />
      <At x={photo[0]} y={photo[1]}>
        <Emblem name="video-game" size={isWide ? 48 : 32} />
        <Chip y={isWide ? -34 : -24} text={`file ${key}`} hue="good" size={font} />
      </At>
      {peers.map((peer) => {
        const [x, y] = placeOf(peer);
        const hue = peer === owner ? "good" : route.includes(peer) ? "orange" : "gray";
        return (
          <At key={peer} x={x} y={y}>
            <circle
              r={disc}
              strokeWidth={2.5}
              style={{ fill: tint(hue, 0.3), stroke: color(hue) }}
            />
            {isWide && hue !== "gray" && (
              <Head
                look={peer === route[0] ? 0 : 3 + (peers.indexOf(peer) % 5)}
                size={1.5 * disc}
                mood={isDone ? "happy" : "neutral"}
              />
            )}
            <Text
              x={isWide && hue !== "gray" ? (38 * (x - cx)) / radius : 0}
              y={isWide && hue !== "gray" ? (36 * (y - cy)) / radius : 0}
              text={String(peer)}
              size={font}
              hue={isWide ? hue : undefined}
            />
            {isWide && peer === route[0] && (
              <Chip x={66} y={-26} text="Alice" hue="orange" look="solid" />
            )}
          </At>
        );
      })}
      {isDone && (
        <Chip
          x={cx + (isWide ? -0.16 : -0.12) * radius}
          y={cy + (isWide ? -0.66 : -0.64) * radius}
          text={`${owner}: “Ask ${holders.join("\nor ")}.”`}
          hue="good"
          size={font}
        />
      )}
      {isDone ? (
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
      ) : (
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
          <Text x={cx} y={cy - row} text={`hash(“update”) = ${key}`} size={font + 2} />
          <Chip
            x={cx}
            y={cy + row / 3}
            text={`Peer ${owner} owns ${before + 1} to ${owner}`}
            hue="good"
            size={font}
          />
        </>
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
    `Peer ${facts.owner} owns ${facts.key}. So far, the lookup has visited peers ${facts.route.join(", ")}.`,
  Picture,
} satisfies Drawing<Lookup>;

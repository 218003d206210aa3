/** The players on both sides of a pool, each with a membership list. In the child's story, it's a campground. */
import type { ReactNode } from "react";
import type { Table } from "../../../../protocols/swim/table.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  FAINT,
  Link,
  Partition,
  SCENERY,
  Scenery,
  SURFACE,
  tint,
  useEnvironment,
  zigzag,
  type Drawing,
  type PictureProps,
  type Point,
} from "../../kit/index.ts";
import { ArrowKey } from "./ArrowKey.tsx";
import { Carrier } from "./Carrier.tsx";
import { Campfire } from "./Centerpiece.tsx";
import { Conversation } from "./Conversation.tsx";
import { ARROW_HUES, HUES } from "./hues.ts";
import { hasNumbersIn, Messages, type Path } from "./Messages.tsx";
import { Pool } from "./Pool.tsx";
import { Seat } from "./Seat.tsx";

/** The seats along the far side, and then along the near side. Amy and Bo are far apart, so their link is easy to see. */
export const EIGHT = ["n1", "n3", "n4", "n2", "n5", "n6", "n8", "n7"];

export function placesOf({ facts, width, height }: PictureProps<Table>) {
  const isNarrow = width < 500;
  const seats = facts.players.length === EIGHT.length ? EIGHT : facts.players.map(({ id }) => id);
  const perSide = Math.ceil(seats.length / 2);
  const depth = isNarrow ? 104 : 122;
  const isFar = (id: string) => seats.indexOf(id) < perSide;
  const xOf = (id: string) => (width * ((seats.indexOf(id) % perSide) + 0.5)) / perSide;
  /** Each link has its own place along a seat, so that an arrowhead doesn't merge with another arrow's tail. */
  const portOf = (id: string, other: string): number => {
    if (facts.isLab || facts.watched.length > 1) return 0;
    const across = xOf(other) - xOf(id);
    return isFar(id) === isFar(other)
      ? 0.1 * width * Math.sign(across) - 0.085 * across
      : 0.03 * across;
  };
  const edgeOf = (id: string, other: string): Point => [
    xOf(id) + portOf(id, other) - (isNarrow ? 0 : facts.isLab ? 44 : 16),
    isFar(id) ? depth + 6 : height - depth - 6,
  ];
  const isRumor =
    !facts.isLab &&
    facts.watched.length === 0 &&
    [...facts.hops, ...facts.carriers].some(({ kind }) => kind === "confirm");
  const isSuspicion =
    !facts.isLab &&
    [...facts.hops, ...facts.carriers].every(({ kind }) => kind === "suspect") &&
    facts.hops.length > 0;
  /** A path between neighbors curves into the pool. A reply takes a slightly different path than its request. */
  const pathOf = (sender: string, receiver: string, offset = 1): Path => {
    const [from, port] = [edgeOf(sender, receiver), edgeOf(receiver, sender)];
    // A suspicion's arrow to a neighbor reaches farther, so that its number doesn't hide it.
    const isNeighbor =
      isFar(sender) === isFar(receiver) &&
      Math.abs(seats.indexOf(sender) - seats.indexOf(receiver)) === 1;
    const to: Point =
      isSuspicion && isNeighbor ? [port[0] - portOf(receiver, sender), port[1]] : port;
    const across = to[0] - from[0];
    const curve = (0.1 * across + 10 * Math.sign(across)) * (isFar(sender) ? -1 : 1);
    const isSameSide = isFar(sender) === isFar(receiver);
    // A rumor has no replies. Its arcs nest, and its diagonals bow away from the far side's arcs.
    if (isRumor) {
      const nested = Math.sign(curve) * Math.min(Math.abs(curve), 0.15 * Math.abs(across));
      return { from, to, bend: isSameSide ? nested : -0.05 * across };
    }
    return { from, to, bend: (isSameSide ? curve : 0) + offset * (isNarrow ? 4 : 8) };
  };
  return { isNarrow, seats, depth, isFar, xOf, pathOf };
}

/** Maps each player to the first of the players that it's connected to, directly or through others. */
function sidesOf(seats: readonly string[], isCut: (from: string, to: string) => boolean) {
  const sides = new Map<string, string>();
  const visit = (id: string, side: string): void => {
    if (sides.has(id)) return;
    sides.set(id, side);
    for (const other of seats) if (!isCut(id, other) || !isCut(other, id)) visit(other, side);
  };
  for (const id of seats) visit(id, id);
  return sides;
}

/** Returns a jagged path between two points. */
export function crackOf(from: Point, to: Point): string {
  return `M${zigzag(from, to, 25, from[1] === to[1] ? [0, 10] : [10, 0]).join(" ")}`;
}

/** Draws a wall in the pool between any two adjacent seats that a partition separates. */
function Walls({
  sides,
  ...props
}: PictureProps<Table> & { readonly sides: ReadonlyMap<string, string> }) {
  const { width, height } = props;
  const { isNarrow, seats, depth, isFar, xOf } = placesOf(props);
  const pitch = width / Math.ceil(seats.length / 2);
  const walls = seats.flatMap((a, i) =>
    seats.slice(i + 1).flatMap((b, gap) => {
      if (sides.get(a) === sides.get(b)) return [];
      const [left, right] = [xOf(a) - pitch / 2, xOf(a) + pitch / 2];
      if (xOf(a) === xOf(b))
        return crackOf([Math.max(8, left), height / 2], [Math.min(width - 8, right), height / 2]);
      const isNext = gap === 0 && isFar(a) === isFar(b);
      return isNext ? crackOf([right, height / 2], [right, isFar(a) ? depth : height - depth]) : [];
    }),
  );
  if (walls.length === 0) return null;
  return (
    <>
      <Partition path={walls.join(" ")} look="crack" thickness={5} />
      {!isNarrow && props.facts.isLab && (
        <Chip
          x={width - 60}
          y={height - depth - 26}
          text="partition"
          hue="bad"
          look="solid"
          size={13}
        />
      )}
    </>
  );
}

/** Draws what the players say aloud: a new refutation, a protest after rejoining, or each side's verdict after a split. */
function Announcements({ isSplit, ...props }: PictureProps<Table> & { readonly isSplit: boolean }) {
  const {
    facts: { players, hops },
    width,
    height,
  } = props;
  const { isNarrow, depth, isFar, xOf } = placesOf(props);
  return players.map(({ id, incarnation, list, rejoins }) => {
    const news = hops.at(-1);
    if (rejoins > 0 && isFar(id) && news?.news?.includes(id))
      return (
        <Bubble
          key={id}
          x={xOf(id)}
          y={depth + 14}
          side="below"
          shift={isNarrow ? 0 : 20}
          text={"But I’m\nright here!"}
          hue="bad"
          size={isNarrow ? 13 : 18}
        />
      );
    const out = list.filter(({ status }) => status === "confirm").map(({ member }) => member);
    const isRefuting = incarnation > 0 && hops.at(-1)?.to === id && hops.at(-1)?.kind === "suspect";
    const isSpeaker = isSplit && hops.length === 0 && out.length > 0 && xOf(id) === xOf(EIGHT[1]!);
    return (
      (isRefuting || isSpeaker) && (
        <Bubble
          key={id}
          x={Math.min(xOf(id) - (isRefuting || isNarrow ? 0 : 44), width - 62)}
          y={isFar(id) ? depth + (isRefuting ? 26 : 8) : height - depth - 8}
          side={isFar(id) ? "below" : "above"}
          text={isRefuting ? `I’m alive, #${incarnation}!` : `${out.join(", ")}: failed!`}
          hue={isRefuting ? "good" : "bad"}
          size={isNarrow ? 13 : 20}
        />
      )
    );
  });
}

interface GameProps extends PictureProps<Table> {
  /** What goes under the links. */
  readonly under?: ReactNode;
  /** Draws what goes on top of a link. */
  readonly markOf?: (a: string, b: string, path: Path) => ReactNode;
}

export function Game({ under, markOf, ...props }: GameProps) {
  const { facts, width, height, time, messages } = props;
  const { isCut, isForChild } = useEnvironment();
  const { isNarrow, seats, depth, isFar, xOf, pathOf } = placesOf(props);
  const pairs = seats.flatMap((a, i) => seats.slice(i + 1).map((b) => [a, b] as const));
  const isBroken = (a: string, b: string) => isCut(a, b) || (facts.isLab && isCut(b, a));
  const cuts = pairs.filter(([a, b]) => isBroken(a, b));
  const sides = sidesOf(seats, isCut);
  // There's no room for every link, so the lab offers the ones that go straight across the pool. Walls stand for a partition's cuts.
  const links = facts.isLab
    ? pairs.filter(
        ([a, b]) => sides.get(a) === sides.get(b) && (isBroken(a, b) || xOf(a) === xOf(b)),
      )
    : cuts.filter(([a, b]) => sides.get(a) === sides.get(b));
  const isSplit =
    !facts.isLab &&
    cuts.length > 0 &&
    pairs.every(([a, b]) => isCut(a, b) === (isFar(a) !== isFar(b)));
  const carriers = facts.carriers.flatMap(({ id, kind }) =>
    messages.filter((one) => one.id === id).map((one) => ({ ...one, kind })),
  );
  // The players who have no part in a probe or a conversation fade, so that the others stand out.
  const cast = [
    ...facts.watched,
    ...[...facts.hops, ...carriers].flatMap(({ from, to }) => [from, to]),
  ];
  const isRefuted =
    facts.hops.at(-1)?.kind === "suspect" &&
    facts.players.some(({ incarnation }) => incarnation > 0);
  const isFocused =
    !facts.isLab &&
    (isRefuted ||
      facts.watched.length > 0 ||
      (facts.hops.length > 0 && facts.hops.every(({ news }) => !news)));
  const isStory = !facts.isLab;
  const hosts = new Set(
    facts.hops.filter(({ kind, from, to }) => kind === "host" && from === to).map(({ to }) => to),
  );
  const isIdle = isStory && cast.length === 0 && cuts.length === 0;
  // Pings end at a partition's wall until the first verdict, whose speech bubble needs the room.
  const hasLostPings =
    isSplit &&
    facts.hops.length === 0 &&
    facts.players.every(({ list }) => list.every(({ status }) => status !== "confirm"));
  return (
    <g>
      <Scenery
        width={width}
        height={height}
        rx={14}
        fill={isForChild ? SCENERY.hill : SCENERY.night}
      />
      {isForChild ? (
        <Scenery
          x={6}
          y={depth}
          width={width - 12}
          height={height - 2 * depth}
          rx={26}
          fill={SCENERY.sand}
        />
      ) : (
        <g pointerEvents="none">
          <Pool y={depth} width={width} height={height - 2 * depth} />
        </g>
      )}
      {isIdle &&
        pairs.map(([a, b]) => {
          const { from, to, bend } = pathOf(a, b, 0);
          return (
            <path
              key={a + b}
              d={`M${from.join(" ")} Q${along(from, to, 0.5, 2 * bend).join(" ")} ${to.join(" ")}`}
              strokeWidth={1.5}
              style={{ fill: "none", stroke: isForChild ? FAINT : tint("blue", 0.3) }}
            />
          );
        })}
      {isForChild && isStory && (
        <At x={width / 2} y={height / 2} scale={isNarrow ? 0.6 : 1} opacity={isIdle ? 1 : 0.35}>
          <Campfire />
        </At>
      )}
      <g pointerEvents="none">
        <Walls {...props} sides={sides} />
        {under}
      </g>
      {hasLostPings &&
        facts.players.map(
          ({ id, awaits }) =>
            awaits !== null &&
            isCut(id, awaits) && (
              <Arrow
                key={id}
                {...pathOf(id, awaits)}
                hue={HUES.ping}
                width={3}
                progress={0.38}
                isLost
              />
            ),
        )}
      {isSplit && <Chip x={width - 56} y={height / 2} text="partition" hue="bad" look="solid" />}
      {!isSplit &&
        links.map(([a, b]) => (
          <Link key={`${a} ${b}`} a={a} b={b} {...pathOf(a, b, isFar(a) === isFar(b) ? 0 : 1)} />
        ))}
      <g pointerEvents="none">
        {carriers.map(({ id, from, to, kind, progress }) => (
          <Carrier key={id} path={pathOf(from, to)} progress={progress} hue={ARROW_HUES[kind]} />
        ))}
        <Messages {...props} pathOf={pathOf} />
        {isStory && !isNarrow && (
          <At x={width - 52} y={height - depth - 52}>
            <ArrowKey hops={facts.hops} />
          </At>
        )}
        {isStory && (
          <At x={width / 2} y={height - depth - (isNarrow ? 28 : 46)}>
            <Conversation {...props} />
          </At>
        )}
        {hosts.size > 1 && (
          <Chip
            x={width / 2}
            y={height / 2}
            text={`${hosts.size} hosts!`}
            hue="bad"
            look="solid"
            size={isNarrow ? 15 : 24}
          />
        )}
        {isStory && <Announcements {...props} isSplit={isSplit} />}
        {links.map(([a, b]) => markOf?.(a, b, pathOf(a, b, isFar(a) === isFar(b) ? 0 : 1)))}
      </g>
      {facts.players.map((player) => {
        const { id } = player;
        const isUpset = player.rejoins > 0 && !facts.isLab;
        return (
          <At
            key={id}
            x={xOf(id)}
            y={isFar(id) ? depth / 2 + 3 : height - depth / 2 + 1}
            opacity={isFocused && !cast.includes(id) ? 0.35 : 1}
          >
            {isUpset && (
              <rect
                {...(isNarrow
                  ? { x: -45, y: -51, width: 90, height: 102 }
                  : { x: -86, y: -56, width: 172, height: 112 })}
                rx={10}
                strokeWidth={3}
                style={{ fill: tint("bad", 0.4), stroke: color("bad") }}
              />
            )}
            {!isNarrow && !isUpset && (
              <rect
                x={-86}
                y={-56}
                width={172}
                height={112}
                rx={10}
                opacity={0.45}
                style={{ fill: SURFACE }}
              />
            )}
            <Seat
              player={player}
              isNarrow={isNarrow}
              hasNumbers={hasNumbersIn(facts, null)}
              host={facts.hops.find(({ kind, from }) => kind === "host" && from === id)?.to}
              hasTimedOut={facts.hops.some(
                ({ kind, from, to }) => kind === "confirm" && from === id && to === id,
              )}
              isUpset={isUpset}
              time={time}
              timeout={facts.timeout}
            />
          </At>
        );
      })}
    </g>
  );
}

const WORDS = { suspect: "suspects", confirm: "has dropped" };

export const game = {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.players
      .flatMap(({ id, list }) =>
        list.flatMap(({ member, status }) =>
          status === "alive" ? [] : `${id} ${WORDS[status]} ${member}.`,
        ),
      )
      .join(" ") || "The lists say that everyone is alive.",
  Picture: Game,
} satisfies Drawing<Table>;

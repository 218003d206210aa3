/** Five servers in a circle, each with the votes that it has collected and the ones that it can reach. */
import type { Keeper } from "../../../protocols/fenced-failover/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  Explained,
  FAINT,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Server } from "./parts/Server.tsx";
import { Throne } from "./parts/Throne.tsx";

/** The servers' places, as fractions of the picture. */
const PLACES: readonly Point[] = [
  [0.5, 0.2],
  [0.15, 0.36],
  [0.29, 0.75],
  [0.71, 0.75],
  [0.85, 0.36],
];

function Picture({ facts, width, height, time }: PictureProps<readonly Keeper[]>) {
  const { isCutEitherWay } = useEnvironment();
  const isWide = width > 500;
  const body = isWide ? { width: 108, height: 92 } : { width: 78, height: 64 };
  const all = facts.map((keeper, i) => ({
    keeper,
    x: PLACES[i]![0] * width,
    y: PLACES[i]![1] * height,
  }));
  const running = all.filter(({ keeper }) => keeper.role !== "down");
  const isVacant = facts.every(({ role }) => role !== "primary");
  const majority = Math.floor(all.length / 2) + 1;
  const reachOf = (a: (typeof all)[number]) =>
    running.filter((b) => a === b || !isCutEitherWay(a.keeper.id, b.keeper.id));
  // The network is split if a server can't reach another one even through a neighbor.
  const isSplit = running.some((a) =>
    running.some((b) => !reachOf(a).some((via) => reachOf(via).includes(b))),
  );
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Chip
        x={isWide ? 112 : 62}
        y={isWide ? 28 : 20}
        text={isWide ? `A crown takes ${majority} votes` : `${majority} votes to win`}
        size={isWide ? 17 : 13}
      />
      {running.flatMap((a, i) =>
        running.slice(i + 1).map((b) => {
          const isCut = isCutEitherWay(a.keeper.id, b.keeper.id);
          return (
            <path
              key={a.keeper.id + b.keeper.id}
              d={`M${a.x} ${a.y} L${b.x} ${b.y}`}
              strokeWidth={isCut ? 1.5 : 5}
              opacity={isCut && isSplit ? 0.45 : 1}
              strokeDasharray={isCut ? "3 7" : undefined}
              style={{ stroke: isCut ? color("bad") : isSplit ? color("blue") : FAINT }}
            />
          );
        }),
      )}
      {isWide && isVacant && isSplit && (
        <At x={width / 2} y={0.75 * height}>
          <Throne isAbandoned={running.every((a) => reachOf(a).length < majority)} />
        </At>
      )}
      {all.map(({ keeper, x, y }) => (
        <At key={keeper.id} x={x} y={y}>
          <Clickable
            subject={{ type: "node", id: keeper.id }}
            x={-body.width / 2}
            y={-body.height / 2}
            {...body}
          >
            <Server
              // A split shows only the possible votes, because votes from different epochs would look like double voting.
              keeper={isSplit ? { ...keeper, votes: [] } : keeper}
              voters={all.length}
              isWide={isWide}
              time={time}
              isHidden={false}
              hasEpoch={false}
            />
          </Clickable>
          {isWide &&
            keeper.role === "asking" &&
            // The top server has no room for a bubble.
            y > height / 4 &&
            (y < height / 2 ? (
              <Bubble y={-46} text="Vote for me!" size={16} />
            ) : (
              <Bubble
                x={x < width / 2 ? -56 : 56}
                side={x < width / 2 ? "left" : "right"}
                text="Pick me!"
                size={16}
              />
            ))}
        </At>
      ))}
      {isSplit &&
        running.map((server) => {
          const votes = reachOf(server).length;
          // A link passes under the top server, so its tally goes beside it.
          const isTop = server === all[0];
          return (
            <Explained
              key={server.keeper.id}
              as="Possible votes: a server’s own, plus one per working link"
              forChild="Votes: one for yourself, plus one for each friend you can call"
            >
              <Chip
                x={server.x + (isTop ? (isWide ? 130 : 84) : 0)}
                y={server.y + (isTop ? -12 : isWide ? 62 : 44)}
                text={`can get ${votes}${isWide ? (votes === 1 ? " vote" : " votes") : ""}`}
                hue={votes < majority ? "gray" : "warning"}
                look="solid"
                size={isWide ? 16 : 13}
              />
            </Explained>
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
    facts.map(({ id, role, votes }) => `${id}: ${role}. Votes: ${votes.length}.`).join(" "),
  Picture,
} satisfies Drawing<readonly Keeper[]>;

/** Five servers in a circle, each with the votes that it has collected and the ones that it can reach. */
import type { Keeper } from "../../../protocols/fenced-failover/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  FAINT,
  SCENERY,
  Scenery,
  tint,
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
  // A side includes its neighbors' neighbors, but a candidate gets votes only over its own links.
  const sides = running
    .map((a) => running.filter((b) => reachOf(a).some((via) => reachOf(via).includes(b))))
    .filter((side, i) => side[0] === running[i] && side.length < running.length)
    .map((side) => ({
      points: side.map(({ x, y }) => `${x} ${y}`).join(" L"),
      votes: side.length,
      hue: side.length >= majority ? ("bad" as const) : ("warning" as const),
      x: side.reduce((sum, { x }) => sum + x, 0) / side.length,
      // A lone server's tally goes under it.
      y:
        side.reduce((sum, { y }) => sum + y, 0) / side.length +
        (side.length === 1 ? 0.94 * body.height : 8),
    }));
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {sides.map(({ points, hue }) => (
        <path
          key={points}
          d={`M${points} Z`}
          strokeWidth={isWide ? 170 : 100}
          strokeLinejoin="round"
          strokeLinecap="round"
          style={{ fill: "none", stroke: tint(hue, 0.3), opacity: 0.7 }}
        />
      ))}
      {running.flatMap((a, i) =>
        running.slice(i + 1).map((b) => {
          const isCut = isCutEitherWay(a.keeper.id, b.keeper.id);
          return (
            <path
              key={a.keeper.id + b.keeper.id}
              d={`M${a.x} ${a.y} L${b.x} ${b.y}`}
              strokeWidth={isCut ? 2 : 4}
              strokeDasharray={isCut ? "3 7" : undefined}
              style={{ stroke: isCut ? color("bad") : FAINT }}
            />
          );
        }),
      )}
      {isWide && isVacant && sides.length > 0 && (
        <At x={width / 2} y={0.75 * height}>
          <Throne isAbandoned={sides.every(({ votes }) => votes < majority)} />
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
              // Each side has one tally, because votes from different epochs would look like double voting.
              keeper={sides.length > 0 ? { ...keeper, votes: [] } : keeper}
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
      {sides.map(({ points, votes, hue, x, y }) => (
        <Chip
          key={points}
          // A large side's tally moves toward the middle to clear its servers.
          x={votes > 2 ? (x + width / 2) / 2 : x}
          y={votes > 2 ? (y + height / 2) / 2 : y}
          text={
            isWide
              ? `${votes} ${votes === 1 ? "vote" : "votes"}, needs ${majority}`
              : `${votes} of ${majority}`
          }
          hue={hue}
          look="solid"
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
  describe: ({ facts }) =>
    facts.map(({ id, role, votes }) => `${id}: ${role}. Votes: ${votes.length}.`).join(" "),
  Picture,
} satisfies Drawing<readonly Keeper[]>;

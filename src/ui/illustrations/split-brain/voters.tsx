/** Five servers in a circle, each with the votes that it has collected and the ones that it can reach. */
import type { Keeper } from "../../../protocols/fenced-failover/pictures.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  FAINT,
  SCENERY,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Server } from "./parts/Server.tsx";

/** The servers' places, as fractions of the picture. */
const PLACES: readonly Point[] = [
  [0.5, 0.17],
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
  const majority = Math.floor(all.length / 2) + 1;
  const reachOf = (id: string) =>
    running.filter(({ keeper }) => keeper.id === id || !isCutEitherWay(id, keeper.id)).length;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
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
      {all.map(({ keeper, x, y }) => {
        const reach = reachOf(keeper.id);
        return (
          <At key={keeper.id} x={x} y={y}>
            <Clickable
              subject={{ type: "node", id: keeper.id }}
              x={-body.width / 2}
              y={-body.height / 2}
              {...body}
            >
              <Server
                keeper={keeper}
                voters={all.length}
                isWide={isWide}
                time={time}
                isHidden={false}
              />
            </Clickable>
            {keeper.role !== "down" && reach < running.length && (
              <Chip
                y={isWide ? 86 : 60}
                text={`side has ${reach} of ${all.length}`}
                hue={reach >= majority ? "good" : "warning"}
                size={isWide ? 15 : 13}
              />
            )}
          </At>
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

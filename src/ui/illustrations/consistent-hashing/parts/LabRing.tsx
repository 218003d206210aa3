/** The lab's ring, which shows each server's arcs and the keys on them. */
import type { Counter } from "../../../../protocols/consistent-hashing/kitchen.ts";
import { At, color, SCENERY, Text, tint, useEnvironment } from "../../kit/index.ts";
import { hueIn, Plate } from "./Props.tsx";
import { arc, inTracks, polar } from "./Table.tsx";

/** With more keys than this, each one is a dot. */
const MAX_PLATES = 16;

/** Draws the ring around the origin. A crashed server's arcs are gray. */
export function LabRing({
  facts,
  radius,
}: {
  readonly facts: Omit<Counter, "placement">;
  readonly radius: number;
}) {
  const { nodeOf, isForChild } = useEnvironment();
  const { points, servers, keys } = facts;
  const isLarge = radius > 60;
  const [rim, plate] = [isLarge ? 11 : 7, radius / 4.6];
  const outer = radius - rim / 2 - plate / 2 - 3;
  const hueFor = (id: string) => (nodeOf(id)?.status === "crashed" ? "gray" : hueIn(facts, id));
  const hasPlates = isLarge && keys.length <= MAX_PLATES;
  const placed = hasPlates
    ? inTracks(keys, plate / (6 * outer))
    : keys.map((dish, i) => ({ dish, track: (i % 4) / 3 }));
  return (
    <>
      {servers.map(({ id }) => {
        const arcs = points.flatMap(({ at, arc: { node } }, i) =>
          node === id ? [arc(points.at(i - 1)!.at, at, radius)] : [],
        );
        return (
          <g key={id}>
            <path
              d={arcs.map((one) => `${one} L0 0 Z`).join(" ")}
              style={{ fill: tint(hueFor(id), 0.24) }}
            />
            <path
              d={arcs.join(" ")}
              strokeWidth={rim}
              strokeLinecap="butt"
              style={{ fill: "none", stroke: color(hueFor(id)) }}
            />
          </g>
        );
      })}
      <circle r={0.4 * radius} style={{ fill: SCENERY.paper }} />
      {isLarge && <Text text={isForChild ? "table" : "ring"} size={15} />}
      {isLarge &&
        placed.map(({ dish, track }) => {
          const [x, y] = polar(dish.at, outer - track * plate);
          return (
            <At key={dish.id} x={x} y={y}>
              {hasPlates ? (
                <Plate dish={dish} hue={hueIn(facts, dish.node)} size={plate} />
              ) : (
                <circle r={2.5} style={{ fill: color(hueFor(dish.node)) }} />
              )}
            </At>
          );
        })}
    </>
  );
}

/** A menu board that works out where each server, and then each key, goes on the ring, or lists the pizza's copies. */
import type { Kitchen } from "../../../../protocols/consistent-hashing/kitchen.ts";
import { At, Chip, hueOf, SCENERY, Text, useEnvironment } from "../../kit/index.ts";

interface BoardProps {
  readonly facts: Kitchen;
  readonly width: number;
  readonly height: number;
}

/** Draws the board from its top left corner. */
export function Board({
  facts: { servers, keys, only, replicas, lookup },
  width,
  height,
}: BoardProps) {
  const isWide = width > 150;
  const { nodeOf, isForChild } = useEnvironment();
  const isList = replicas.length > 0;
  const owner = keys.filter(({ id }) => id === lookup?.key).map(({ node }) => node);
  const copies = [...owner, ...replicas].map((name) =>
    nodeOf(name)?.status === "crashed"
      ? ({ name, value: isForChild ? "asleep" : "down", hue: "bad" } as const)
      : ({ name, value: isForChild ? "awake" : "up", hue: "good" } as const),
  );
  const listTitle = isWide && !isForChild ? "The pizza’s\npreference list" : "Pizza\ncopies";
  const hashes = [
    ...servers.map(({ id, label, epoch }) => ({ name: id, value: label, hue: hueOf(epoch) })),
    ...keys
      .filter(({ id }) => only?.includes(id))
      .map(({ id, at }) => ({ name: id, value: Math.floor(100 * at), hue: "ink" as const })),
  ];
  const size = isWide ? 20 : 13;
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={6}
        strokeWidth={5}
        style={{ fill: SCENERY.paper, stroke: SCENERY.wood }}
      />
      <Text
        x={width / 2}
        y={0.11 * height}
        text={isList ? listTitle : "Hashes,\n0 to 99"}
        size={isWide ? 17 : 13}
      />
      {(isList ? copies : hashes).map(({ name, value, hue }, i) => (
        <At key={name} y={(isList ? 0.36 + 0.23 * i : 0.3 + 0.185 * i) * height}>
          <Text
            x={isWide ? 16 : width / 2}
            y={isWide ? 0 : -11}
            anchor={isWide ? "start" : "middle"}
            text={
              !isWide || isForChild ? name : isList ? `Copy ${i + 1}: ${name}` : `hash(${name}) →`
            }
            size={size}
          />
          <Chip
            x={isWide ? width - (isList ? 44 : 36) : width / 2}
            y={isWide ? 0 : 10}
            text={`${value}`}
            hue={hue}
            look="solid"
            size={size}
            {...(!isList && { width: 2 * size })}
          />
        </At>
      ))}
    </>
  );
}

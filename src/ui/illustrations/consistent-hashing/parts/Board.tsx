/** A chalkboard that works out where each server, and then each key, goes on the ring. */
import type { Kitchen } from "../../../../protocols/consistent-hashing/kitchen.ts";
import { At, Chip, hueOf, SCENERY, Text } from "../../kit/index.ts";

interface BoardProps {
  readonly facts: Kitchen;
  readonly width: number;
  readonly height: number;
}

/** Draws the board from its top left corner. */
export function Board({ facts: { servers, keys, only }, width, height }: BoardProps) {
  const isWide = width > 150;
  const rows = [
    ...servers.map(({ id, label, epoch }) => ({ name: id, position: label, hue: hueOf(epoch) })),
    ...keys
      .filter(({ id }) => only?.includes(id))
      .map(({ id, at }) => ({ name: id, position: Math.floor(100 * at), hue: "ink" as const })),
  ];
  const size = isWide ? 20 : 13;
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={6}
        strokeWidth={5}
        style={{ fill: SCENERY.hill, stroke: SCENERY.wood }}
      />
      <Text x={width / 2} y={0.11 * height} text={"Hashes,\n0 to 99"} size={isWide ? 17 : 13} />
      {rows.map(({ name, position, hue }, i) => (
        <At key={name} y={(0.3 + 0.185 * i) * height}>
          <Text
            x={isWide ? 16 : width / 2}
            y={isWide ? 0 : -11}
            anchor={isWide ? "start" : "middle"}
            text={isWide ? `hash(${name}) →` : name}
            size={size}
          />
          <Chip
            x={isWide ? width - 36 : width / 2}
            y={isWide ? 0 : 10}
            text={`${position}`}
            hue={hue}
            look="solid"
            size={size}
            width={2 * size}
          />
        </At>
      ))}
    </>
  );
}

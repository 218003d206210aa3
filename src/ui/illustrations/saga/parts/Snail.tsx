import { along, Chip, Emblem, Handle, useEnvironment, type Point } from "../../kit/index.ts";

/** The service that each option of the first question in final-challenge.md slows down. */
export const SLOWED = ["car", "hotel", "flight"];

interface SnailProps {
  readonly from: Point;
  readonly to: Point;
  readonly isNarrow: boolean;
  readonly hasLabel: boolean;
}

/** On a phone, the snail stays this far below the desk, where it's clear of the services. */
const DROP = 25;

/**
 * Draws the final challenge's slow request on its wire. The slower it is, the farther it is from the service. A phone's
 * wires are too short for that, so there the snail slides sideways.
 */
export function Snail({ from, to, isNarrow, hasLabel }: SnailProps) {
  const dial = useEnvironment().dialFor("snail");
  if (!dial) return null;
  const size = isNarrow ? 30 : 44;
  const [middle, level] = along(from, to, DROP / (to[1] - from[1]));
  const at = (option: number): Point =>
    isNarrow ? [middle + 16 * option, level] : along(from, to, 0.62 - 0.15 * option);
  const [x, y] = at(dial.value);
  return (
    <>
      <Emblem name="snail" x={x - size / 2 - 13} y={y - 4} size={size} />
      {hasLabel && (
        <Chip
          x={x + 16}
          y={y}
          anchor="start"
          text={`${isNarrow ? "" : "takes "}${dial.format(dial.value)}`}
          hue="orange"
        />
      )}
      <Handle setting="snail" at={at} isBare={isNarrow} />
    </>
  );
}

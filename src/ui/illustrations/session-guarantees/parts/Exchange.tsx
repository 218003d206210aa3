import type { Step } from "../../../../protocols/session-guarantees/illustrations.ts";
import { Arrow, Chip, hueOf } from "../../kit/index.ts";

interface ExchangeProps {
  readonly step: Step;
  /** The heights of the counter and of the visitor's head. */
  readonly top: number;
  readonly bottom: number;
  /** The side that the label is on: 1 for right, and -1 for left. */
  readonly side: number;
  readonly size: number;
  /** Whether this was the visitor's previous stop. */
  readonly isPast?: boolean;
}

/** Draws a value going up to a counter for a write, or down to the visitor for a read. */
export function Exchange({
  step: { f, key, value },
  top,
  bottom,
  side,
  size,
  isPast = false,
}: ExchangeProps) {
  const isRead = f === "read";
  return (
    <>
      <Arrow
        from={[0, isRead ? top : bottom]}
        to={[0, isRead ? bottom : top]}
        gap={6}
        width={isPast ? 2 : size / 3.5}
        isDashed={isPast}
        hue={hueOf(value)}
      />
      <Chip
        x={12 * side}
        y={(top + bottom) / 2 - 4}
        anchor={side > 0 ? "start" : "end"}
        text={`${isRead ? "saw" : "wrote"} ${key === "day" ? value : key}`}
        hue={hueOf(value)}
        look={isPast ? "soft" : "solid"}
        size={size}
      />
    </>
  );
}

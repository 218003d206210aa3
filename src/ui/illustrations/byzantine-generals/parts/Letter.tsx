import type { Plan } from "../../../../protocols/byzantine-generals/messages.ts";
import { color, EDGE, SCENERY } from "../../kit/index.ts";
import { Seal, SecondSeal, Token } from "./Props.tsx";

interface LetterProps {
  readonly plan: Plan;
  readonly isForged: boolean;
  /** The lieutenant whose seal follows the commander's, or null if that seal isn't drawn. */
  readonly forwarder: string | null;
  /** The width of the order's token. */
  readonly size: number;
}

/** Returns the width of a letter, which has one place for its order and one for each seal. */
export const letterWidth = (size: number, forwarder: string | null): number =>
  (forwarder === null ? 2 : 3) * size + 8;

/** Draws a signed order as a sheet of paper, with its seals in the order that they were added. */
export function Letter({ plan, isForged, forwarder, size }: LetterProps) {
  const width = letterWidth(size, forwarder);
  const xOf = (place: number) => 4 + size * (place + 0.5) - width / 2;
  return (
    <>
      <rect
        x={-width / 2}
        y={-size / 2 - 3}
        width={width}
        height={size + 6}
        rx={5}
        strokeWidth={isForged ? 3 : 1.4}
        style={{ fill: SCENERY.paper, stroke: isForged ? color("bad") : EDGE }}
      />
      <Token plan={plan} x={xOf(0)} size={0.95 * size} />
      <Seal isBroken={isForged} x={xOf(1)} size={0.85 * size} />
      {forwarder !== null && <SecondSeal id={forwarder} x={xOf(2)} size={0.8 * size} />}
    </>
  );
}

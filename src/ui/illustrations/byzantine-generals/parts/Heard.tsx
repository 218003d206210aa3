/** Where a lieutenant's votes came from. */
import type { Vote } from "../../../../protocols/byzantine-generals/siege.ts";
import { along, Arrow } from "../../kit/index.ts";
import { HUES, Seal, SecondSeal, Token } from "./Props.tsx";
import { restOn, type Path } from "./trips.ts";

interface HeardProps extends Path {
  readonly vote: Vote;
  /** The token's width. */
  readonly size: number;
  readonly isSigned: boolean;
  readonly commander: string;
}

/** Draws a vote that has arrived, on an arrow from its source. */
export function Heard({
  vote: { from, plan, isAssumed, isForged },
  size,
  isSigned,
  commander,
  ...path
}: HeardProps) {
  if (!plan || isAssumed) return null;
  const [x, y] = along(path.from, path.to, restOn(path, size), path.bend);
  return (
    <>
      <Arrow {...path} hue={HUES[plan]} width={2} />
      <Token {...{ x, y, plan, size }} />
      {isSigned && (
        <Seal isBroken={isForged === true} x={x + 0.72 * size} y={y} size={0.85 * size} />
      )}
      {isSigned && from !== commander && (
        <SecondSeal id={from} x={x - 0.72 * size} y={y} size={0.75 * size} />
      )}
    </>
  );
}

/** Where a lieutenant's votes came from. */
import type { Vote } from "../../../../protocols/byzantine-generals/siege.ts";
import { along, Arrow, At } from "../../kit/index.ts";
import { Letter } from "./Letter.tsx";
import { HUES, Token } from "./Props.tsx";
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
      <At x={x} y={y}>
        {isSigned ? (
          <Letter
            {...{ plan, size }}
            isForged={isForged === true}
            forwarder={from === commander ? null : from}
          />
        ) : (
          <Token {...{ plan, size }} />
        )}
      </At>
    </>
  );
}

import type { Vote } from "../../../../protocols/byzantine-generals/siege.ts";
import { At, EDGE, SCENERY } from "../../kit/index.ts";
import { Token } from "./Props.tsx";

/** Draws a scale that weighs a lieutenant's votes. Its pivot is at the origin. */
export function Balance({ votes }: { readonly votes: readonly Vote[] }) {
  const piles = (["retreat", "attack"] as const).map((plan) =>
    votes.filter((vote) => vote.plan === plan),
  );
  const tilt = 9 * Math.sign(piles[1]!.length - piles[0]!.length);
  return (
    <>
      <path d="M-3 0 H3 V11 H22 V16 H-22 V11 H-3 Z" style={{ fill: SCENERY.wood, stroke: EDGE }} />
      <At rotate={tilt}>
        <rect
          x={-38}
          y={-5}
          width={76}
          height={6}
          rx={3}
          style={{ fill: SCENERY.wood, stroke: EDGE }}
        />
        {piles.map((pile, side) =>
          pile.map(({ from, plan }, i) => (
            <Token key={from} plan={plan} x={44 * side - 22} y={-16 - 22 * i} size={23} />
          )),
        )}
      </At>
    </>
  );
}

import type { Vote } from "../../../../protocols/byzantine-generals/siege.ts";
import { At, EDGE, Explained, SCENERY } from "../../kit/index.ts";
import { Horns, Token } from "./Props.tsx";

interface BalanceProps {
  readonly votes: readonly Vote[];
  /** The lieutenants whose votes get horns and go on top of their pile. */
  readonly liars?: readonly string[];
}

/** Draws a scale that weighs a lieutenant's votes. Its pivot is at the origin. */
export function Balance({ votes, liars = [] }: BalanceProps) {
  const piles = (["retreat", "attack"] as const).map((plan) =>
    votes
      .filter((vote) => vote.plan === plan)
      .toSorted((a, b) => Number(liars.includes(a.from)) - Number(liars.includes(b.from))),
  );
  const tilt = 9 * Math.sign(piles[1]!.length - piles[0]!.length);
  // The piles stay upright, so that a tall one doesn't lean into the next scale.
  const drop = 20 * Math.sin((tilt * Math.PI) / 180);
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
      </At>
      {piles.map((pile, side) =>
        pile.map(({ from, plan }, i) => (
          <At key={from} x={40 * side - 20} y={-16 - 22 * i + (2 * side - 1) * drop}>
            <Token plan={plan} size={23} />
            {liars.includes(from) && (
              <Explained
                as="Horns on a vote: a traitorous lieutenant sent it"
                forChild="Little horns: what a fibber said"
              >
                <At y={9} scale={0.5}>
                  <Horns />
                </At>
              </Explained>
            )}
          </At>
        )),
      )}
    </>
  );
}

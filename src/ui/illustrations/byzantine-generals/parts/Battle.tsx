import type { Siege } from "../../../../protocols/byzantine-generals/siege.ts";
import { At, Chip } from "../../kit/index.ts";
import { City, HUES, Troops, VERDICTS, Village } from "./Props.tsx";

const SCALE = 0.7;

/** Draws a miniature of the siege's outcome, for the pictures that count votes. The origin is at the city's gate. */
export function Battle({ facts: { commander, lieutenants, outcome } }: { readonly facts: Siege }) {
  const plan = outcome === "safe" ? "retreat" : "attack";
  const marchers = outcome ? [commander, ...lieutenants].filter(({ obeys }) => obeys === plan) : [];
  return (
    <>
      <At scale={SCALE}>
        {outcome === "safe" ? <Village /> : <City isTaken={outcome === "victory"} />}
        {marchers.map(({ id }, i) => (
          <At key={id} x={42 * (i - (marchers.length - 1) / 2)} y={24}>
            <Troops id={id} hue={HUES[plan]} hasFallen={outcome === "split"} />
          </At>
        ))}
      </At>
      {outcome && <Chip {...VERDICTS[outcome]} y={-100 * SCALE} look="solid" size={13} />}
    </>
  );
}

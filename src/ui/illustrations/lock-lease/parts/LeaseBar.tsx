/** The lease's length, as a bar that the learner stretches in the final challenge. */
import { Handle, Panel, Text, useEnvironment } from "../../kit/index.ts";

/** The options of the first question in final-challenge.md, in seconds. */
const LEASES = [4, 5, 6, 8, 10];

/** Draws the bar to the right of the origin. The longest lease fills the `width`. */
export function LeaseBar({ width }: { readonly width: number }) {
  const { plan } = useEnvironment();
  if (!plan) return null;
  const chosen = LEASES[plan[0]!]!;
  const isLarge = width > 300;
  const half = isLarge ? 17 : 8;
  const xOf = (lease: number) => (width * lease) / LEASES.at(-1)!;
  return (
    <>
      <Panel x={0} y={-half} width={xOf(chosen)} height={2 * half} hue="orange" />
      <Text
        x={isLarge ? 12 : 0}
        y={isLarge ? 0 : -20}
        anchor="start"
        text={`Lease: ${chosen} s`}
        size={isLarge ? 20 : 13}
      />
      <Handle setting="set lease" at={(lease) => [xOf(lease / 1e6), 0]} />
    </>
  );
}

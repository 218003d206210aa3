/** Bob's plan in the final challenge: where he checks the price, and where he saves the new one. */
import { Arrow, Chip, color, Handle, hueOf, SURFACE, useEnvironment } from "../../kit/index.ts";

/** The shops that Bob checks, for each option in final-challenge.md: nowhere, at A, at B, and at both. */
const CHECKED: readonly (readonly number[])[] = [[], [0], [1], [0, 1]];

interface ErrandsProps {
  /** The two shops' centers. */
  readonly xs: readonly number[];
  /** The top and the bottom of the sidewalk. */
  readonly ground: number;
  readonly curb: number;
  readonly width: number;
}

export function Errands({ xs, ground, curb, width }: ErrandsProps) {
  const { isPlanning, plan, actionOn, dialFor } = useEnvironment();
  if (!isPlanning || !plan) return null;
  const [checked, chosen] = [CHECKED[plan[1]!]!, plan[2]!];
  const [y, size, hue] = [curb - 46, width > 500 ? 17 : 13, hueOf("$800")];
  const [x, other] = [xs[chosen]!, xs[1 - chosen]!];
  return (
    <>
      {actionOn({ type: "node", id: "n1" }) &&
        xs.map((shopX, i) => (
          <Chip
            key={i}
            x={shopX}
            y={ground + 20}
            text={`Check first: ${checked.includes(i) ? "yes" : "no"}`}
            look={checked.includes(i) ? "solid" : "open"}
            hue="blue"
            size={size}
          />
        ))}
      {dialFor("save") && (
        <circle
          cx={other}
          cy={y}
          r={11}
          strokeWidth={2}
          strokeDasharray="4 4"
          style={{ fill: SURFACE, stroke: color("blue") }}
        />
      )}
      <Arrow
        from={[width * (chosen === 0 ? 0.46 : 0.54), y]}
        to={[x, y]}
        gap={14}
        hue={hue}
        width={4}
        isDashed
      />
      <Chip
        x={x}
        y={y + 29}
        text={chosen === 0 ? "Save at A" : "Save at B"}
        hue={hue}
        look="solid"
        size={size}
      />
      <Handle setting="save" at={(i) => [xs[i]!, y]} isBare />
    </>
  );
}

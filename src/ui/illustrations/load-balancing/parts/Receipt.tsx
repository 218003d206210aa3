import { Chip, EDGE, SURFACE, Text } from "../../kit/index.ts";

/** What every payment costs, in dollars. */
export const PRICE = 20;

/** Draws a receipt with a line for each charge. */
export function Receipt({ charges }: { readonly charges: readonly string[] }) {
  return (
    <>
      <path
        d="M-42 -46 H42 V40 l-10.5 -5 l-10.5 5 l-10.5 -5 l-10.5 5 l-10.5 -5 l-10.5 5 l-10.5 -5 l-10.5 5 Z"
        strokeWidth={1.8}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      <Text y={-36} text="Bill" hue="blue" size={13} />
      {charges.slice(0, 2).map((id, i) => (
        <Text key={i} y={-20 + 16 * i} text={`${id}: $${PRICE}`} size={13} />
      ))}
      <Chip
        y={19}
        text={`Total $${PRICE * charges.length}`}
        hue={charges.length > 1 ? "bad" : "gray"}
        look={charges.length > 1 ? "solid" : "soft"}
        size={14}
      />
    </>
  );
}

/** A hat for each of a server's virtual nodes, in a row whose end the learner drags. */
import { At, Handle, SCENERY, Text, useEnvironment } from "../../kit/index.ts";
import { Hat } from "./Props.tsx";

export const VIRTUAL = "set virtual";
const HAT = 24;

/** Draws the row to the right of the origin. Its length is logarithmic, so that small counts are easy to pick. */
export function Hats({ width }: { readonly width: number }) {
  const { dialFor, isForChild } = useEnvironment();
  const { value, stops } = dialFor(VIRTUAL)!;
  const xOf = (count: number) => ((width - HAT - 28) * Math.log(count)) / Math.log(stops.at(-1)!);
  const plural = value > 1 ? "s" : "";
  return (
    <>
      <Text
        y={-25}
        anchor="start"
        text={
          isForChild ? `${value} hat${plural} each` : `${value} virtual node${plural} per server`
        }
      />
      <rect y={12} width={width} height={4} rx={2} style={{ fill: SCENERY.wood }} />
      {Array.from({ length: value }, (_, i) => (
        <At key={i} x={(xOf(value) * i) / Math.max(1, value - 1) + HAT / 2} y={19}>
          <Hat hue="blue" size={HAT} />
        </At>
      ))}
      <Handle setting={VIRTUAL} at={(count) => [xOf(count) + HAT + 13, 0]} isBare />
    </>
  );
}

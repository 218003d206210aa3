/** The ride in the child's story. */
import { At, color, EDGE, Emblem, SCENERY } from "../../kit/index.ts";
import { Awning } from "./props.tsx";

/** Draws a merry-go-round, 100 units high, that stands on the origin. */
export function MerryGoRound() {
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <path d="M-46 -8 V-66 M0 -8 V-66 M46 -8 V-66" />
        <path d="M0 -88 v-12 l14 4 l-14 4" style={{ fill: color("orange") }} />
        <path d="M-72 -66 Q-24 -72 0 -88 Q24 -72 72 -66 Z" style={{ fill: SCENERY.velvet }} />
        <rect x={-72} y={-9} width={144} height={9} rx={4} style={{ fill: SCENERY.sun }} />
      </g>
      <At y={-66}>
        <Awning width={144} drop={4} stripes={9} />
      </At>
      {["camel", "pig", "cow"].map((name, i) => (
        <Emblem key={name} name={name} x={46 * (i - 1)} y={i === 1 ? -40 : -31} size={36} />
      ))}
    </>
  );
}

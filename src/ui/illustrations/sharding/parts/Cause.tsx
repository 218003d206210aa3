import type { Crowd } from "../../../../protocols/sharding/crowds.ts";
import { EDGE, Emblem, SCENERY, Text } from "../../kit/index.ts";

/** Draws the news story that brings in the crowd on a TV screen, which is centered on the origin. */
export function Cause({ cause }: { readonly cause: NonNullable<Crowd["cause"]> }) {
  const isStorm = cause === "storm";
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <path d="M-12 -36 L0 -28 L12 -36 M-56 28 l-4 5 M56 28 l4 5" fill="none" />
        <rect x={-84} y={-28} width={168} height={56} rx={9} style={{ fill: SCENERY.wood }} />
        <rect x={-78} y={-23} width={156} height={46} rx={6} style={{ fill: SCENERY.sky }} />
      </g>
      <Emblem name={isStorm ? "snowflake" : "panda"} x={-54} size={36} />
      <Text x={21} text={isStorm ? "LIVE: Storm\ndelays 0–99" : "LIVE: Baby\npanda sneezes"} />
    </>
  );
}

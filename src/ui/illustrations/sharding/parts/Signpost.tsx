/** A signpost between the two counters that points to whichever one serves the panda's row. */
import type { Counter } from "../../../../protocols/sharding/depot.ts";
import { Arrow, EDGE, Panel, SCENERY, Text } from "../../kit/index.ts";
import { hueOfShard } from "./Booth.tsx";

/** Draws the signpost, which stands on the origin. */
export function Signpost({ counters }: { readonly counters: readonly Counter[] }) {
  const owners = counters.filter(({ rows }) =>
    rows.some(({ key, standing }) => key === "420" && standing === "served"),
  );
  const hue = owners.length > 1 ? "bad" : owners[0] ? hueOfShard(owners[0].id) : "gray";
  return (
    <>
      <rect
        x={-4}
        y={-26}
        width={8}
        height={26}
        strokeWidth={2}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <Panel x={-66} y={-92} width={132} height={68} hue={hue} />
      <Text y={-76} text="In charge of 420" />
      <Text
        y={-47}
        text={owners.length > 1 ? "Both!" : (owners[0]?.id ?? "No one")}
        hue={hue}
        size={26}
      />
      {counters.map(
        (counter, i) =>
          owners.includes(counter) && (
            <Arrow
              key={counter.id}
              from={[70 * (2 * i - 1), -56]}
              to={[114 * (2 * i - 1), -56]}
              hue={hue}
              width={7}
            />
          ),
      )}
    </>
  );
}

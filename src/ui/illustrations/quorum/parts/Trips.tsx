import type { Store } from "../../../../protocols/dynamo/pictures.ts";
import { Arrow, Chip, Explained, Text } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";
import { routeOf } from "./routes.ts";

/** Draws an arch from the first replica to each of the others, with the time of its round trip. */
export function Trips({ facts, layout }: { readonly facts: Store; readonly layout: Layout }) {
  const { trips } = facts;
  const { ids, isWide, top, width, xOf } = layout;
  if (!trips) return null;
  const lift = isWide ? 14 : 12;
  return (
    <>
      <Text
        x={width / 2}
        y={16}
        text={`Round trips from A${isWide ? ", which uses the nearest replicas first" : ""}`}
        size={isWide ? 16 : 13}
      />
      {trips.map(({ id }) => {
        const { from, bend } = routeOf(ids[0]!, id, layout);
        return (
          <Arrow
            key={id}
            from={from}
            to={[xOf(id) - 8, top - 2 * lift]}
            bend={0.85 * bend}
            hue="gray"
            width={2}
          />
        );
      })}
      {trips.map(({ id, time }) => (
        <Explained key={id} as="Round trip: how long A waits for this replica’s response">
          <Chip
            x={xOf(id)}
            y={top - lift}
            text={`${time / 1e6} s`}
            hue="warning"
            size={isWide ? 16 : 13}
          />
        </Explained>
      ))}
    </>
  );
}

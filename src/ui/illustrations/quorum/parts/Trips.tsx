import { Arrow, Chip, Explained, Text } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";
import { routeOf } from "./routes.ts";
import { inSeconds } from "./waits.ts";

/** Draws the round trips from a client to the first replica, and from there to each of the others. */
export function Trips({ layout }: { readonly layout: Layout }) {
  const { trips, ids, isWide, top, width, xOf } = layout;
  if (!trips) return null;
  const lift = isWide ? 14 : 12;
  const { from: alice, to: first } = routeOf("c1", ids[0]!, layout);
  const door = [first[0] - 0.45 * layout.body, top] as const;
  return (
    <>
      <Text x={width / 2} y={16} text="Round-trip times" size={isWide ? 16 : 13} />
      <Arrow from={alice} to={door} hue="gray" width={2} />
      <Chip
        x={alice[0] + (isWide ? 34 : 0)}
        y={alice[1] + (isWide ? 20 : 12)}
        text={inSeconds(trips.client)}
        hue="warning"
        size={isWide ? 16 : 13}
      />
      {trips.replicas.map(({ id }) => {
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
      {trips.replicas.map(({ id, time }) => (
        <Explained key={id} as="Round trip: how long A waits for this replica’s response">
          <Chip
            x={xOf(id)}
            y={top - lift}
            text={inSeconds(time)}
            hue="warning"
            size={isWide ? 16 : 13}
          />
        </Explained>
      ))}
    </>
  );
}

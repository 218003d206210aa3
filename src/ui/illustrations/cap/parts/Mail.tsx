/** The town's messages, and the arrows that they leave behind. */
import {
  along,
  Arrow,
  At,
  color,
  Explained,
  hueOf,
  Mark,
  useEnvironment,
  type Hue,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { firstCrossing, type Segment } from "./border.ts";
import { Letter } from "./Letter.tsx";
import { withoutPiles } from "./piles.ts";
import { FRIENDS } from "./Stakes.tsx";

interface MailProps {
  readonly messages: readonly Traveler[];
  readonly deliveries: readonly { readonly from: string; readonly to: string; readonly hue: Hue }[];
  readonly at: (id: string) => Point;
  readonly cracks: readonly Segment[];
  readonly isWide: boolean;
}

export function Mail({ messages, deliveries, at, cracks, isWide }: MailProps) {
  const { isCut } = useEnvironment();
  const size = isWide ? 34 : 26;
  /** Returns the fraction of the way to `other` at which a path is `gap` units outside of a node. */
  const exitOf = (id: string, other: string, gap: number): number => {
    const reach: Point = FRIENDS.includes(id)
      ? isWide
        ? [22, 38]
        : [16, 23]
      : isWide
        ? [49, 41]
        : [39, 29];
    return Math.min(
      ...([0, 1] as const).map((i) => (reach[i] + gap) / Math.abs(at(other)[i] - at(id)[i])),
    );
  };
  const trips = messages.map((message) => {
    const { from, to, fate, progress } = message;
    const [start, end] = [at(from), at(to)];
    const isDoomed = cracks.length > 0 && isCut(from, to);
    // A message starts half hidden by its sender, so that it has room to move even between close neighbors.
    const first = exitOf(from, to, 0);
    const heading = Math.sign(end[0] - start[0]);
    const last = isDoomed ? firstCrossing([start, end], cracks) : 1 - exitOf(to, from, size / 3);
    const share = fate === "lost" ? 1 : Math.min(1, (isDoomed ? 2 : 1) * progress);
    const place = along(start, end, first + share * (last - first));
    const origin = along(start, end, exitOf(from, to, 2));
    return { message, origin, place, heading };
  });
  const letters = withoutPiles(trips, 0.8 * size);
  return (
    <>
      {deliveries.map(({ from, to, hue }) => (
        <Arrow
          key={from + to}
          from={along(at(from), at(to), exitOf(from, to, 2))}
          to={along(at(to), at(from), exitOf(to, from, 2))}
          hue={hue}
          width={isWide ? 3.5 : 2.5}
        />
      ))}
      {trips.map(({ message: { id, value }, origin, place }) => (
        <path
          key={id}
          d={`M${origin.join(" ")} L${place.join(" ")}`}
          strokeWidth={2.5}
          strokeDasharray="2 6"
          style={{ stroke: color(value === undefined ? "gray" : hueOf(value)) }}
        />
      ))}
      {letters.map(({ message, place: [x, y], heading }) => (
        <At key={message.id} x={x} y={y}>
          {message.fate === "lost" ? (
            <Explained
              as={
                message.label === "Heartbeat"
                  ? "Lost heartbeat: an “I’m alive” message that didn’t get across"
                  : "Lost message: it didn’t get across the partition"
              }
              forChild="Bonk: this airplane hit the wall"
            >
              <At x={-6 * heading}>
                <Letter message={message} size={0.85 * size} isLost />
              </At>
              <Mark kind="cross" x={7 * heading} y={7} size={0.55 * size} />
            </Explained>
          ) : (
            <Letter message={message} size={size} />
          )}
        </At>
      ))}
    </>
  );
}

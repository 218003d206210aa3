import type { Queue } from "../../../../protocols/lamport-clocks/banks.ts";
import {
  At,
  Chip,
  color,
  Explained,
  FAINT,
  Mark,
  Panel,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Face } from "./Friend.tsx";
import { hueFor } from "./people.ts";

/** The axis has at least this many timestamps. */
const STAMPS = 6;
/** A peer's latest message extends the axis only this far. */
export const MAX_HEARD = 9;

interface SortedQueueProps {
  readonly queue: Queue;
  readonly width: number;
  readonly height: number;
}

/**
 * Draws a process's updates on an axis of timestamps. Under them, each peer has a bar that reaches the timestamp of
 * their latest message. An update is safe once both bars reach it.
 */
export function SortedQueue({ queue: { owner, entries, peers }, width, height }: SortedQueueProps) {
  const { isForChild } = useEnvironment();
  const isLarge = width > 500;
  const left = isLarge ? 118 : 56;
  const [shelf, axis, first, pitch] = isLarge ? [40, 72, 107, 40] : [37, 59, 81, 25];
  const last = Math.max(
    STAMPS,
    ...entries.map(({ ts }) => ts),
    ...peers.map(({ ts }) => Math.min(ts, MAX_HEARD)),
  );
  const slot = (width - left - 12) / last;
  const edgeOf = (ts: number) => left + Math.min(ts, last) * slot;
  const xOf = (ts: number) => edgeOf(ts) - slot / 2;
  const safe = Math.min(...peers.map(({ clears }) => clears));
  const settled = Math.min(...peers.map(({ ts }) => ts));
  const stamps = Array.from({ length: last }, (_, i) => i + 1);
  const size = isLarge ? 15 : 13;
  const bar = 0.3 * pitch;
  // The boxes reach the next update, or fill the axis until there is one.
  const needed =
    entries.length === 0 ? last : (entries.find(({ balance }) => balance === null)?.ts ?? 0);
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <Explained as={settled > 0 && "Settled: Quinn has heard this far from both friends"}>
        <rect
          x={left}
          y={4}
          width={edgeOf(settled) - left}
          height={height - 8}
          rx={6}
          style={{ fill: tint("good", 0.16) }}
        />
      </Explained>
      <Text x={left / 2} y={isLarge ? shelf : 25} text={`${owner}’s\nlist`} size={size} />
      <Text x={left / 2} y={axis} text={isForChild ? "Card" : "Stamp"} size={size} hue="gray" />
      {stamps.map((ts) => (
        <Text
          key={ts}
          x={xOf(ts)}
          y={axis}
          text={ts === last && peers.some((peer) => peer.ts > last) ? `${ts}+` : String(ts)}
          size={isLarge ? 18 : 13}
        />
      ))}
      {entries.map(({ origin, number, operation, ts, balance }, i) => (
        <At key={`${origin} ${number}`} x={xOf(ts)} y={shelf - (isLarge || ts % 2 ? 0 : 22)}>
          <Explained
            as={
              balance === null
                ? "Queued: received, but not yet applied"
                : i >= safe && "Too soon: applied while an earlier update could still arrive"
            }
            forChild={balance === null && "Waiting card: it hasn’t been used yet"}
          >
            <Chip
              text={operation}
              hue={balance !== null && i >= safe ? "bad" : hueFor(origin)}
              look={balance === null ? "open" : "solid"}
              size={slot > 70 ? 20 : size}
            />
          </Explained>
          {isLarge && (
            <Mark
              y={-22}
              size={18}
              kind={balance === null ? "waiting" : i < safe ? "check" : "alert"}
            />
          )}
        </At>
      ))}
      {peers.map(({ id, ts }, i) => (
        <At key={id} y={first + i * pitch}>
          <Text
            x={left / 2}
            text={isLarge ? `Latest from\n${id}` : id}
            size={13}
            hue={hueFor(id)}
          />
          {stamps.slice(ts, needed).map((stamp) => (
            <rect
              key={stamp}
              x={edgeOf(stamp - 1) + 2}
              y={-bar}
              width={slot - 4}
              height={2 * bar}
              rx={5}
              strokeWidth={1.5}
              strokeDasharray="4 3"
              style={{ fill: SURFACE, stroke: FAINT }}
            />
          ))}
          {ts > 0 && (
            <rect
              x={left + 2}
              y={-bar}
              width={edgeOf(ts) - left - 4}
              height={2 * bar}
              rx={bar}
              strokeWidth={2}
              style={{ fill: tint(hueFor(id), 0.3), stroke: color(hueFor(id)) }}
            />
          )}
          {xOf(ts) - left > (isForChild ? 200 : 90) && (
            <Text
              x={(left + xOf(ts) - bar) / 2}
              text={xOf(ts) - left > 200 ? "nothing lower can come" : `latest: ${ts}`}
              size={size}
            />
          )}
          {ts > 0 && (
            <Explained
              as="Bar: reaches the latest stamp that Quinn has from this friend"
              forChild="Face: the biggest number from this friend so far"
            >
              <rect
                x={xOf(ts) - 2 * bar}
                y={1 - bar}
                width={4 * bar}
                height={2 * bar - 2}
                rx={bar}
                style={{ fill: tint(hueFor(id), 0.3) }}
              />
              <Face id={id} x={xOf(ts)} mood="neutral" size={0.8 * pitch} />
            </Explained>
          )}
          {stamps
            .filter((stamp) => stamp > ts && stamp <= needed)
            .map((stamp) => (
              <Explained
                key={stamp}
                as="Still possible: a message with this stamp could come from this friend"
                forChild="Still waiting: a card with this number could still come"
              >
                <Text x={xOf(stamp)} text="?" hue={hueFor(id)} size={size} weight={800} />
              </Explained>
            ))}
        </At>
      ))}
    </>
  );
}

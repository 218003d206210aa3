import type { Queue } from "../../../../protocols/lamport-clocks/banks.ts";
import { At, Chip, color, FAINT, Head, Mark, Panel, SURFACE, Text, tint } from "../../kit/index.ts";
import { hueFor } from "./people.ts";

/** The axis has at least this many timestamps. */
const STAMPS = 10;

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
  const isLarge = width > 500;
  const left = isLarge ? 118 : 56;
  const [shelf, axis, first, pitch] = isLarge ? [36, 72, 107, 40] : [37, 59, 81, 25];
  const last = Math.max(STAMPS, ...entries.map(({ ts }) => ts));
  const slot = (width - left - 12) / last;
  const edgeOf = (ts: number) => left + Math.min(ts, last) * slot;
  const xOf = (ts: number) => edgeOf(ts) - slot / 2;
  const safe = Math.min(...peers.map(({ clears }) => clears));
  const settled = Math.min(...peers.map(({ ts }) => ts));
  const stamps = Array.from({ length: last }, (_, i) => i + 1);
  const size = isLarge ? 15 : 13;
  const bar = 0.3 * pitch;
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <rect
        x={left}
        y={4}
        width={edgeOf(settled) - left}
        height={height - 8}
        rx={6}
        style={{ fill: tint("good", 0.16) }}
      />
      <Text x={left / 2} y={isLarge ? shelf : 25} text={`${owner}’s\nlist`} size={size} />
      <Text x={left / 2} y={axis} text="Stamp" size={size} hue="gray" />
      {stamps.map((ts) => (
        <Text key={ts} x={xOf(ts)} y={axis} text={String(ts)} size={isLarge ? 18 : 13} />
      ))}
      {entries.map(({ origin, number, operation, ts, balance }, i) => (
        <At key={`${origin} ${number}`} x={xOf(ts)} y={shelf - (isLarge || ts % 2 ? 0 : 22)}>
          <Chip
            text={operation}
            hue={balance !== null && i >= safe ? "bad" : hueFor(origin)}
            look={balance === null ? "open" : "solid"}
            size={size}
          />
          {isLarge && (
            <Mark
              y={-21}
              size={18}
              kind={balance === null ? "waiting" : i < safe ? "check" : "alert"}
            />
          )}
        </At>
      ))}
      {peers.map(({ id, ts }, i) => (
        <At key={id} y={first + i * pitch}>
          <Text x={left / 2} text={isLarge ? `Heard from\n${id}` : id} size={13} hue={hueFor(id)} />
          {stamps.map((stamp) => (
            <rect
              key={stamp}
              x={edgeOf(stamp - 1) + 2}
              y={-bar}
              width={slot - 4}
              height={2 * bar}
              rx={5}
              strokeWidth={1.5}
              strokeDasharray={stamp > ts ? "4 3" : undefined}
              style={stamp > ts ? { fill: SURFACE, stroke: FAINT } : { fill: color(hueFor(id)) }}
            />
          ))}
          {ts > 0 && <Head id={id} x={xOf(ts)} mood="neutral" size={0.8 * pitch} />}
          {ts < last - 4 && (
            <Chip
              x={edgeOf(ts) + 6}
              anchor="start"
              text="could still come →"
              hue={hueFor(id)}
              look="open"
              size={13}
            />
          )}
        </At>
      ))}
    </>
  );
}

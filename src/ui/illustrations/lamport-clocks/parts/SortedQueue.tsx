import type { Queue } from "../../../../protocols/lamport-clocks/banks.ts";
import { At, Chip, color, FAINT, Head, Mark, Panel, Text, tint } from "../../kit/index.ts";
import { Slip } from "./Money.tsx";
import { hueFor } from "./people.ts";

/** A bar stops growing when it's this many timestamps past the last update. */
const LONGEST_LEAD = 12;

interface SortedQueueProps {
  readonly queue: Queue;
  readonly width: number;
  readonly height: number;
}

/**
 * Draws a process's updates in timestamp order. Under them, each peer has a bar that reaches as far as their latest
 * message. An update is safe once both bars are under it.
 */
export function SortedQueue({ queue, width, height }: SortedQueueProps) {
  const isLarge = width > 500;
  const [left, slot] = isLarge ? [130, 124] : [62, 74];
  const [shelf, track] = [0.44 * height, 0.27 * height];
  const safe = Math.min(...queue.peers.map(({ clears }) => clears));
  const edgeOf = (count: number) => left + count * slot;
  /** Returns where a peer's bar ends. Past the last update, it keeps growing with the timestamp. */
  function endOf({ ts, clears }: Queue["peers"][number]): number {
    const lead = clears === queue.entries.length ? ts - (queue.entries.at(-1)?.ts ?? 0) : 0;
    const room = Math.max(0, Math.min(slot, width - edgeOf(clears) - (isLarge ? 114 : 56)));
    return edgeOf(clears) + 14 + room * Math.min(1, lead / LONGEST_LEAD);
  }
  const labelX = left / 2;
  const next = queue.entries.findIndex(({ balance }) => balance === null);
  const rushed = queue.entries.find(({ balance }, i) => balance !== null && i >= safe);
  /** Returns a peer's latest timestamp and, if there's room, the update that it holds up. */
  function labelOf({ ts, clears }: Queue["peers"][number]): string {
    const latest = ts === 0 ? "nothing yet" : `${isLarge ? "stamp " : ""}${ts}`;
    const blocked = isLarge && clears === next && next < 3 && queue.entries[next];
    return blocked ? `${latest}, so ${blocked.operation} waits` : latest;
  }
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <rect
        x={left}
        y={4}
        width={safe * slot}
        height={height - 8}
        rx={6}
        style={{ fill: tint("good", 0.14) }}
      />
      <Text
        x={labelX}
        y={shelf / 2}
        text={isLarge ? `${queue.owner}’s updates,\nsorted` : `${queue.owner}’s\nlist`}
        size={isLarge ? 14 : 13}
      />
      {queue.entries.map(({ origin, number, operation, ts, balance }, i) => (
        <At key={`${origin} ${number}`} x={edgeOf(i + 0.5)} y={shelf / 2 + 4}>
          <Slip
            text={operation}
            ts={ts}
            hue={hueFor(origin)}
            isLarge={isLarge}
            isWaiting={balance === null}
          />
          <Mark
            x={isLarge ? 42 : 29}
            y={-17}
            size={isLarge ? 22 : 16}
            kind={balance === null ? "waiting" : i < safe ? "check" : "alert"}
          />
        </At>
      ))}
      {rushed && isLarge && (
        <Chip
          x={edgeOf(queue.entries.length)}
          y={shelf / 2 + 4}
          anchor="start"
          text={`${rushed.operation} went too soon`}
          hue="bad"
          size={15}
        />
      )}
      {queue.peers.map(({ id, ts, clears }, i) => (
        <At key={id} y={shelf + (i + 0.5) * track}>
          <Text x={labelX} text={isLarge ? `Latest from\n${id}` : id} size={13} hue={hueFor(id)} />
          <path
            d={`M${left} 0 H${endOf({ id, ts, clears })}`}
            strokeWidth={14}
            style={{ stroke: color(hueFor(id)) }}
          />
          <path d={`M${left} ${track / 2} H${width - 10}`} style={{ stroke: FAINT }} />
          <At x={endOf({ id, ts, clears })}>
            <Head id={id} mood="neutral" size={0.72 * track} />
            <Text x={0.5 * track} anchor="start" text={labelOf({ id, ts, clears })} />
          </At>
        </At>
      ))}
    </>
  );
}

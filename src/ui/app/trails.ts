/** Finds the messages that arrived during one step (beat) or exercise, so that the canvas can show their paths. */
import type { TraceRow } from "../../worker/messages/frame.ts";
import type { Trail } from "../canvas/scene.ts";
import type { Run } from "../store/run.ts";

/** A link that carried more messages than this in either direction has steady traffic, which single arrows would misrepresent. */
const MAX_PER_DIRECTION = 2;

const known = new WeakMap<Run["rows"], { readonly key: string; readonly trails: Trail[] }>();

/**
 * Returns the latest message on each link direction that arrived between `since` (in simulated µs) and the playhead, in
 * the order of sending. Of two that arrived together, the first is kept, because the second is usually a routine
 * follow-up, such as a poll after an acknowledgment. The result is the same object until the playhead moves.
 */
export function trailsSince({ rows, revision, event }: Run, since: number): readonly Trail[] {
  const key = `${revision} ${since} ${event}`;
  const before = known.get(rows);
  if (before?.key === key) return before.trails;
  const directions = new Map<string, TraceRow[]>();
  const sentAt = new Map<number, number>();
  for (const row of rows.all) {
    if (row.type === "send") sentAt.set(row.message, row.time);
    if (row.type !== "deliver" || row.id > event || row.time <= since) continue;
    const direction = `${row.peer}>${row.node}`;
    if (!directions.get(direction)?.push(row)) directions.set(direction, [row]);
  }
  const isBusy = (from: string | null, to: string | null): boolean =>
    (directions.get(`${from}>${to}`)?.length ?? 0) > MAX_PER_DIRECTION;
  const trails = [...directions.values()]
    .map((own) => own.find(({ time }) => time === own.at(-1)!.time)!)
    .filter(({ peer, node }) => !isBusy(peer, node) && !isBusy(node, peer))
    .toSorted((a, b) => a.message - b.message)
    .map(({ peer, node, label, tone = "plain", carries, message, time }) => ({
      from: peer!,
      to: node!,
      label,
      tone,
      sentAt: sentAt.get(message) ?? time,
      arrivedAt: time,
      ...(carries !== undefined && { value: carries }),
    }));
  known.set(rows, { key, trails });
  return trails;
}

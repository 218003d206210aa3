/** Finds the messages that arrived during one step (beat) or exercise, so that the canvas can show their paths. */
import type { TraceRow } from "../../worker/messages/frame.ts";
import type { Trail } from "../canvas/scene.ts";
import type { Run } from "../store/run.ts";

/** A link that carried more messages than this in either direction has steady traffic, which single arrows would misrepresent. */
const MAX_PER_DIRECTION = 2;

/** How many of the last messages on the way to a decisive event are shown. */
const MAX_CAUSES = 3;

/** Returns the last deliveries after `since` in the chain of causes that ends with an event, latest first. */
function causesOf(rows: readonly TraceRow[], event: number, since: number): TraceRow[] {
  const causes: TraceRow[] = [];
  let wanted = event;
  for (const row of rows.toReversed()) {
    if (row.id !== wanted || row.time <= since) continue;
    if (row.type === "deliver") causes.push(row);
    wanted = row.cause;
  }
  return causes.slice(0, MAX_CAUSES);
}

const known = new WeakMap<Run["rows"], { readonly key: string; readonly trails: Trail[] }>();

/**
 * Returns the latest message on each link direction that arrived between `since` (in simulated µs) and the playhead, in
 * the order of sending. Of two that arrived together, the first is kept, because the second is usually a routine
 * follow-up, such as a poll after an acknowledgment. The result is the same object until the playhead moves.
 *
 * If messages led to the `decisive` event, only they count, along with the others in their broadcasts.
 */
export function trailsSince(
  { rows, revision, event }: Run,
  since: number,
  decisive = 0,
): readonly Trail[] {
  const key = `${revision} ${since} ${event} ${decisive}`;
  const before = known.get(rows);
  if (before?.key === key) return before.trails;
  const directions = new Map<string, TraceRow[]>();
  const sentAt = new Map<number, number>();
  for (const row of rows.all) if (row.type === "send") sentAt.set(row.message, row.time);
  const causes = decisive > 0 ? causesOf(rows.all, decisive, since) : [];
  const isCause = ({ id, label, time }: TraceRow): boolean =>
    id <= decisive &&
    causes.some((cause) => cause.label === label && time >= sentAt.get(causes.at(-1)!.message)!);
  for (const row of rows.all) {
    if (row.type !== "deliver" || row.id > event || row.time <= since) continue;
    if (causes.length > 0 && !isCause(row)) continue;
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
      isOnly: directions.get(`${peer}>${node}`)!.length === 1,
      ...(carries !== undefined && { value: carries }),
    }));
  known.set(rows, { key, trails });
  return trails;
}

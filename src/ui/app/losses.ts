/** Messages that were lost while a beat was played: where it rests they stay in sight. */
import type { DroppedMessage } from "../canvas/scene.ts";
import type { Run } from "../store/run.ts";

/** More than so many are noise, and no text speaks of them. */
const MAX_LOSSES = 6;

const NONE: readonly DroppedMessage[] = [];
const known = new WeakMap<
  Run["rows"],
  { readonly key: string; readonly lost: readonly DroppedMessage[] }
>();

/**
 * Those that were lost after `since`, in simulated µs, up to where the run stands. One that arrived at a node that is down is not among
 * them: that node is seen to be down.
 */
export function lostSince(
  { rows, revision, event }: Run,
  since: number,
): readonly DroppedMessage[] {
  const key = `${revision} ${since} ${event}`;
  const before = known.get(rows);
  if (before?.key === key) return before.lost;
  const lost = rows.all.flatMap(
    ({ id, type, time, message, node, peer, glyph, tone, label, at }): DroppedMessage[] =>
      type === "drop" && id <= event && time > since && at! < 1
        ? [
            {
              packet: {
                id: message,
                from: node!,
                to: peer!,
                view: { glyph: glyph!, tone: tone!, label },
              },
              reason: null,
              at: at!,
              time,
            },
          ]
        : [],
  );
  known.set(rows, { key, lost: lost.length > MAX_LOSSES ? NONE : lost });
  return known.get(rows)!.lost;
}

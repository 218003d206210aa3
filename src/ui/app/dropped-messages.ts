/**
 * Finds the messages that were dropped during one step (beat) of a lesson, so that they stay visible when the step
 * ends.
 */
import type { DroppedMessage } from "../canvas/scene.ts";
import type { Run } from "../store/run.ts";

/**
 * If one lesson step drops more messages than this, none are shown. They would clutter the canvas, and the lesson's
 * text doesn't discuss them.
 */
const MAX_DROPPED = 6;

const known = new WeakMap<
  Run["rows"],
  { readonly key: string; readonly lost: readonly DroppedMessage[] }
>();

/**
 * Returns the messages that were dropped between `since` (in simulated µs) and the playhead. It omits messages to a
 * crashed node, because the canvas already shows that the node is down. The first message lost on a link direction
 * stands for the later ones, and its label counts them.
 */
export function droppedSince(
  { rows, revision, event }: Run,
  since: number,
): readonly DroppedMessage[] {
  const key = `${revision} ${since} ${event}`;
  const before = known.get(rows);
  if (before?.key === key) return before.lost;
  const drops = rows.all.filter(
    ({ id, type, time, at }) => type === "drop" && id <= event && time > since && at! < 1,
  );
  const lost = (drops.length > MAX_DROPPED ? [] : drops).flatMap((row): DroppedMessage[] => {
    const { time, message, node, peer, glyph, tone, messageLabel, carries, at } = row;
    const same = drops.filter((other) => other.node === node && other.peer === peer);
    if (same[0] !== row) return [];
    const more = same.length > 1 ? ` and ${same.length - 1} more` : "";
    const view = {
      glyph: glyph!,
      tone: tone!,
      label: `Lost: ${messageLabel}${more}`,
      ...(carries !== undefined && { value: carries }),
    };
    return [{ packet: { id: message, from: node!, to: peer!, view }, reason: null, at: at!, time }];
  });
  known.set(rows, { key, lost });
  return lost;
}

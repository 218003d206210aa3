/**
 * Finds the messages that were dropped during one step (beat) or exercise, so that they stay visible when it
 * ends.
 */
import type { DroppedMessage } from "../canvas/scene.ts";
import type { Run } from "../store/run.ts";

/**
 * If one lesson step drops more messages than this, none are shown. They would clutter the canvas, and the lesson's
 * text doesn't discuss them.
 */
const MAX_DROPPED = 6;

/** Messages that reached a crashed node are shown only if the step lost at most this many messages in all. */
const MAX_WITH_CRASHED = 2;
/** How far along its link such a message is drawn, so that the node doesn't hide it. */
const BEFORE_CRASHED = 0.72;

const known = new WeakMap<
  Run["rows"],
  { readonly key: string; readonly lost: readonly DroppedMessage[] }
>();

/**
 * Returns the messages that were dropped between `since` (in simulated µs) and the playhead. The first message lost on
 * a link direction stands for the later ones, and its label counts them. Messages to a crashed node are included only
 * while it's down and if there are very few, because more are routine traffic, such as heartbeats.
 */
export function droppedSince(
  { rows, revision, event, nodes }: Run,
  since: number,
): readonly DroppedMessage[] {
  const key = `${revision} ${since} ${event}`;
  const before = known.get(rows);
  if (before?.key === key) return before.lost;
  const all = rows.all.filter(
    ({ id, type, time }) => type === "drop" && id <= event && time > since,
  );
  const drops = all.filter(
    ({ at, peer }) =>
      at! < 1 || (all.length <= MAX_WITH_CRASHED && nodes.get(peer!)?.status === "crashed"),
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
    return [
      {
        packet: { id: message, from: node!, to: peer!, view },
        reason: null,
        at: at! < 1 ? at! : BEFORE_CRASHED,
        time,
      },
    ];
  });
  known.set(rows, { key, lost });
  return lost;
}

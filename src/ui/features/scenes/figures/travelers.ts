/** Lists a run's messages for an illustration. */
import type { Traveler } from "../../../illustrations/kit/drawing.ts";
import type { Run } from "../../../store/run.ts";

/** The most ended messages that a picture gets. */
const MAX_ENDED = 60;

/** Returns the messages that arrived or were lost after `since` (in simulated µs), in that order, and then those in flight. */
export function travelersOf({ packets, time, rows, event }: Run, since: number): Traveler[] {
  const ended: Traveler[] = [];
  for (let i = rows.all.length - 1; i >= 0 && ended.length < MAX_ENDED; i--) {
    const row = rows.all[i]!;
    if (row.time <= since) break;
    if (row.id > event || (row.type !== "deliver" && row.type !== "drop")) continue;
    const { message: id, node, peer, carries: value } = row;
    ended.unshift(
      row.type === "drop"
        ? {
            id,
            from: node!,
            to: peer!,
            label: row.messageLabel ?? "",
            value,
            progress: row.at ?? 1,
            fate: "lost",
          }
        : { id, from: peer!, to: node!, label: row.label, value, progress: 1, fate: "arrived" },
    );
  }
  const flying = [...packets.values()].map(({ id, from, to, view, ...packet }): Traveler => {
    const span = packet.waits === null ? packet.arrives - packet.since : 0;
    const share = span > 0 ? Math.min(1, Math.max(0, (time - packet.since) / span)) : 0;
    const progress = packet.progress + (1 - packet.progress) * share;
    return { id, from, to, label: view.label, value: view.value, progress, fate: "flying" };
  });
  return [...ended, ...flying];
}

/** How long a day is locked: what it costs to wait for the coordinator. */
import { SECOND, type Micros, type NodeId, type Timeline, type VisualMetric } from "#sdk";
import type { Tx } from "./messages.ts";
import { isPrepared } from "./participant-state.ts";
import { participantIn, participantsOf } from "./selectors.ts";

interface Lock {
  readonly node: NodeId;
  readonly tx: Tx;
  readonly day: string;
  readonly from: Micros;
  /** Null while it is held. */
  readonly to: Micros | null;
}

/** The figure shows this many locks per participant, plus any older ones that are still held. */
const SHOWN = 2;
/** So long are the lines at least. */
const SHORTEST = 1.5 * SECOND;

/** A bar for each lock, from the yes to the decision. A crash does not end it: the yes is in the log. */
export const locks: VisualMetric<readonly Lock[]> = {
  id: "locks",
  start: () => [],
  observe(state, { node }, world) {
    const { time } = world;
    const participant = participantIn(node);
    if (!participant) return state;
    const { id, entries } = participant;
    const isHeld = (tx: Tx): boolean =>
      entries.some((entry) => entry.tx === tx && isPrepared(entry));
    const isKnown = (tx: Tx): boolean => state.some((lock) => lock.node === id && lock.tx === tx);
    const ended = state.some((lock) => lock.node === id && lock.to === null && !isHeld(lock.tx));
    const begun = entries.filter((entry) => isPrepared(entry) && !isKnown(entry.tx));
    if (!ended && begun.length === 0) return state;
    const shown = SHOWN * participantsOf(world).length;
    return [
      ...state.map((lock) =>
        lock.node === id && lock.to === null && !isHeld(lock.tx) ? { ...lock, to: time } : lock,
      ),
      ...begun.map(({ tx, day }) => ({ node: id, tx, day, from: time, to: null })),
    ].filter((lock, i, all) => lock.to === null || i >= all.length - shown);
  },
  read: () => [],
  figure(state, world) {
    if (state.length === 0) return null;
    const from = Math.min(...state.map((lock) => lock.from));
    const longest = Math.max(...state.map((lock) => (lock.to ?? world.time) - lock.from));
    return {
      type: "times",
      title: "How long the day is locked",
      from,
      to: Math.max(world.time, from + SHORTEST),
      lines: participantsOf(world).map((id): Timeline => ({
        label: id,
        spans: state
          .filter(({ node }) => node === id)
          .map((lock) => ({
            from: lock.from,
            to: lock.to,
            text: lock.day,
            tone: "candidate",
          })),
      })),
      below: `Longest lock: ${(longest / SECOND).toFixed(2).replace(/0$/, "")} s`,
    };
  },
};

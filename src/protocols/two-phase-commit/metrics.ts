/** What blocking costs: how many locks are held and for how long; and what a transaction costs in messages. */
import { defineChecks, metricValue, SECOND, durationValue, type Micros, type NodeId } from "#sdk";
import type { Tx } from "./messages.ts";
import { coordinatorIn, participantIn, preparedOf } from "./selectors.ts";

const { defineMetric } = defineChecks();

// ── Locks ─────────────────────────────────────────────────────────────────────────────────────────────────────

interface Locks {
  /** Each participant's locks, by transaction, and since when they are held. Who is down keeps what it held. */
  readonly held: ReadonlyMap<NodeId, ReadonlyMap<Tx, Micros>>;
  /** Kept here, so that the memory changes while a lock grows older, and the page sees that. */
  readonly now: Micros;
}

/** A lock that is held for longer than this is bad news: a transaction without failures takes less. */
const LONG: Micros = SECOND;

/** How many locks are held, and how old the oldest is. */
export const blocking = defineMetric<Locks>({
  id: "blocking",
  start: () => ({ held: new Map(), now: 0 }),
  step(state, step, world) {
    const participant = participantIn(step.node);
    let { held } = state;
    if (participant) {
      const before = held.get(participant.id);
      const prepared = preparedOf(participant);
      if (prepared.length !== (before?.size ?? 0) || prepared.some((tx) => !before?.has(tx)))
        held = new Map(held).set(
          participant.id,
          new Map(prepared.map((tx) => [tx, before?.get(tx) ?? world.time])),
        );
    }
    const some = [...held.values()].some(({ size }) => size > 0);
    return held === state.held && !some ? state : { held, now: world.time };
  },
  read({ held }, { time }) {
    const since = [...held.values()].flatMap((locks) => [...locks.values()]);
    const age = since.length === 0 ? null : time - Math.min(...since);
    const holders = [...held].filter(([, locks]) => locks.size > 0).map(([id]) => id);
    const tone = age !== null && age > LONG ? "bad" : "plain";
    return [
      metricValue("locks-held", "locks held", since.length, {
        tone,
        kind: "current",
        ...(holders.length === 0 ? {} : { nodes: holders }),
      }),
      durationValue("oldest-lock", "oldest lock", age, { tone, kind: "current" }),
    ];
  },
});

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

interface Cost {
  /** Messages between coordinator and participants so far, by transaction. */
  readonly sent: ReadonlyMap<Tx, number>;
  /** The last transaction that committed and has ended, and what it took. */
  readonly last: { readonly tx: Tx; readonly messages: number; readonly at: Micros } | null;
}

/** Transactions that are older than the newest by more than this are no longer counted. */
const WINDOW = 32;

/**
 * Messages of the last transaction that was committed: a question, a vote and a decision for each of n participants are
 * 3n, acknowledged 4n, when nothing fails (BHG §7.4; Mohan, Lindsay & Obermarck 1986).
 */
export const messagesPerCommit = defineMetric<Cost>({
  id: "messages",
  start: () => ({ sent: new Map(), last: null }),
  on: {
    send(cost, { data }) {
      const { tx } = data.message as { readonly tx?: Tx };
      if (tx === undefined) return cost;
      const sent = new Map(cost.sent).set(tx, (cost.sent.get(tx) ?? 0) + 1);
      sent.delete(tx - WINDOW);
      return { ...cost, sent };
    },
  },
  step(cost, { node }, { time }) {
    const ended = coordinatorIn(node)?.transactions.findLast(
      (transaction) => transaction.ended && transaction.decision === "commit",
    );
    if (!ended || ended.tx === cost.last?.tx) return cost;
    return { ...cost, last: { tx: ended.tx, messages: cost.sent.get(ended.tx) ?? 0, at: time } };
  },
  measuredAt: ({ last }) => last?.at ?? null,
  read: ({ last }) => [
    metricValue("messages-per-commit", "messages, last commit", last?.messages ?? null),
  ],
});

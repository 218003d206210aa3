/** Measures how many locks are held, for how long, and how many messages a transaction takes. */
import {
  badAbove,
  defineChecks,
  metricValue,
  SECOND,
  durationValue,
  type Micros,
  type NodeId,
  type Timeline,
  withBoundedEntry,
  type VisualMetric,
  type WrongAnswer,
} from "#sdk";
import type { Decision, Tx } from "./messages.ts";
import { isPrepared } from "./participant-state.ts";
import {
  coordinatorIn,
  participantIn,
  participantsOf,
  positionsOf,
  preparedOf,
} from "./selectors.ts";
import { withDayNames } from "./text.ts";

const { defineMetric } = defineChecks();

// ── Locks ─────────────────────────────────────────────────────────────────────────────────────────────────────

interface Locks {
  /** When each participant acquired each transaction's lock. A crashed participant keeps its locks. */
  readonly held: ReadonlyMap<NodeId, ReadonlyMap<Tx, Micros>>;
  /** The current time. It changes the state as a lock ages, so that the page updates. */
  readonly now: Micros;
}

/** A lock that is held longer than this is marked as bad. Transactions without faults take less time. */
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
/** The shortest time span that the figure shows. */
const SHORTEST = 1.5 * SECOND;

/** Draws a bar for each lock, from the yes vote to the decision. A crash doesn't end it, because the vote is logged. */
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
      stopwatch: true,
      lines: participantsOf(world).map((id): Timeline => ({
        label: id,
        spans: state
          .filter(({ node }) => node === id)
          .map((lock) => ({
            from: lock.from,
            to: lock.to,
            text: withDayNames(lock.day),
            tone: "candidate",
          })),
      })),
      below: `Longest lock: ${(longest / SECOND).toFixed(2).replace(/0$/, "")} s`,
    };
  },
};

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

interface Cost {
  /** The number of messages sent so far for each transaction. */
  readonly sent: ReadonlyMap<Tx, number>;
  /** The last transaction that committed and ended, with its message count. */
  readonly last: { readonly tx: Tx; readonly messages: number; readonly at: Micros } | null;
}

/** Transactions that are older than the newest by more than this are no longer counted. */
const WINDOW = 32;

/**
 * Counts the messages of the last committed transaction. Without faults, n participants take 3n messages, or 4n with
 * acknowledgments (BHG §7.4; Mohan, Lindsay, and Obermarck 1986).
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
    metricValue("messages-per-commit", "messages in last commit", last?.messages ?? null),
  ],
});

// ── Mixed outcomes ────────────────────────────────────────────────────────────────────────────────────────────

interface Outcome {
  readonly client: NodeId;
  readonly op: number;
  /** The different decisions that processes have reached. */
  readonly decisions: readonly Decision[];
}

interface Outcomes {
  readonly byTx: ReadonlyMap<Tx, Outcome>;
  readonly newest: Tx;
  readonly count: number;
  readonly wrongAnswers: readonly WrongAnswer[];
}

/** How many transactions and wrong answers `mixedOutcomes` remembers. */
const REMEMBERED = 96;

/** Counts the transactions that one process committed and another aborted, which makes a client's “Booked” wrong. */
export const mixedOutcomes = defineMetric<Outcomes>({
  id: "mixed-outcomes",
  start: () => ({ byTx: new Map(), newest: 0, count: 0, wrongAnswers: [] }),
  step(state, step) {
    let next = state;
    for (const { tx, client, op } of coordinatorIn(step.node)?.transactions ?? []) {
      if (tx <= next.newest) continue;
      const byTx = withBoundedEntry(next.byTx, tx, { client, op, decisions: [] }, REMEMBERED);
      next = { ...next, byTx, newest: tx };
    }
    for (const { tx, decision } of positionsOf(step)) {
      const known = next.byTx.get(tx);
      if (!known || decision === null || known.decisions.includes(decision)) continue;
      const decisions = [...known.decisions, decision];
      next = { ...next, byTx: new Map(next.byTx).set(tx, { ...known, decisions }) };
      if (decisions.length === 1) continue;
      const wrong = { client: known.client, op: known.op, note: "misled" };
      const wrongAnswers = [...next.wrongAnswers, wrong].slice(-REMEMBERED);
      next = { ...next, count: next.count + 1, wrongAnswers };
    }
    return next;
  },
  read: ({ count, wrongAnswers }) => [
    metricValue("mixed-outcomes", "mixed outcomes", count, { ...badAbove(0), wrongAnswers }),
  ],
});

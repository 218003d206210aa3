/** Metrics for how many acceptors have accepted a proposal, and for the cost of choosing a value. */
import { defineChecks, majority, metricValue, durationValue, type Micros, type NodeId } from "#sdk";
import type { PaxosMessage, Proposal } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { acceptanceIn, acceptors, learnedIn } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents, PaxosMessage>();

// ── Who has accepted what ─────────────────────────────────────────────────────────────────────────────────────

interface Count extends Proposal {
  readonly by: readonly NodeId[];
}

/** Counts the acceptors that have accepted the highest-numbered proposal. With a majority, it is chosen. */
export const acceptances = defineMetric<Count | null>({
  id: "acceptances",
  start: () => null,
  step(newest, step) {
    const accepted = acceptanceIn(step);
    if (!accepted) return newest;
    const { number, value } = accepted;
    const same = newest?.number === number && newest.value === value;
    if (newest && !same && newest.number > number) return newest;
    const { id } = step.node!.spec;
    const by = same ? newest.by : [];
    return by.includes(id) ? newest : { number, value, by: [...by, id] };
  },
  read(newest, world) {
    if (newest === null) return [metricValue("accepted", "accepted", null)];
    const { number, value, by } = newest;
    const chosen = by.length >= majority(acceptors.names(world).length);
    const label = `accepted “${number}: ${value}”${chosen ? " (chosen)" : ""}`;
    return [
      metricValue("accepted", label, by.length, { tone: chosen ? "good" : "plain", nodes: by }),
    ];
  },
});

// ── Cost ──────────────────────────────────────────────────────────────────────────────────────────────────────

interface Cost {
  readonly rounds: number;
  /** When the first round started, or null if none has. */
  readonly began: Micros | null;
  /** The messages sent before a learner learned the value. */
  readonly messages: number;
  /** The time from the first round until a learner learned the value, or null if none has. */
  readonly took: Micros | null;
}

/**
 * Counts rounds, messages, and time until a learner learns the value. An uncontested round takes four one-way delays
 * and two disk writes, and it sends 4n + nl messages for n acceptors and l learners.
 */
export const cost = defineMetric<Cost>({
  id: "cost",
  start: () => ({ rounds: 0, began: null, messages: 0, took: null }),
  on: {
    log: {
      "round-begun": (cost, _, { time }) =>
        cost.took === null ? { ...cost, rounds: cost.rounds + 1, began: cost.began ?? time } : cost,
    },
    send: (cost, { data }) =>
      cost.took !== null || data.message.type === "Ask"
        ? cost
        : { ...cost, messages: cost.messages + 1 },
  },
  step: (cost, step, { time }) =>
    cost.took === null && cost.began !== null && learnedIn(step)
      ? { ...cost, took: time - cost.began }
      : cost,
  read: ({ rounds, messages, took }) => [
    metricValue("rounds", "rounds started", rounds),
    metricValue("messages-to-learn", "messages to learn", took === null ? null : messages),
    durationValue("time-to-learn", "time to learn", took),
  ],
});

/** The distinct values that proposers know to be chosen. More than one means that agreement is violated. */
export const decided = defineMetric<readonly string[]>({
  id: "decided",
  start: () => [],
  on: {
    log: {
      "round-completed": (values, { value }) =>
        values.includes(value) ? values : [...values, value],
    },
  },
  read: ({ length }) => [
    metricValue("decided", "values known to be chosen", length, {
      tone: length > 1 ? "bad" : "plain",
    }),
  ],
});

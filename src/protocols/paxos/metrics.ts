/** Metrics for how many acceptors have accepted a proposal, and for the cost of choosing a value. */
import { defineChecks, majority, metricValue, durationValue, type Micros, type NodeId } from "#sdk";
import type { PaxosMessage, Proposal } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { acceptanceIn, acceptors, learnedIn, proposers } from "./selectors.ts";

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

/** Measures what keeps rounds from completing, for the lab's alarms. Its state is the number of rejections in a row. */
export const health = defineMetric<number>({
  id: "health",
  current: true,
  start: () => 0,
  on: { log: { "round-refused": (count) => count + 1, "round-completed": () => 0 } },
  read(rejections, world) {
    const needed = majority(acceptors.names(world).length);
    const running = acceptors.all(world).filter(({ status }) => status === "up");
    const active = proposers.all(world).filter(({ status }) => status === "up");
    const isOpen = (from: number, to: number) => !world.network.link(from, to)!.cut;
    const cutOff = active.filter(
      ({ index }) =>
        running.filter((one) => isOpen(index, one.index) && isOpen(one.index, index)).length <
        needed,
    ).length;
    // A count of zero is left empty, so that it takes no room above the canvas.
    const current = (id: string, label: string, count: number) =>
      metricValue(id, label, count > 0 ? count : null, { kind: "current" });
    return [
      current("missing", "more acceptors needed", needed - running.length),
      current("no-proposer", "more connected proposers needed", 1 - (active.length - cutOff)),
      current("cut-off", "proposers without a majority", cutOff),
      current("rejections", "rounds rejected in a row", rejections),
    ];
  },
});

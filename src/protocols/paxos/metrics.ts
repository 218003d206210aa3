/** What an onlooker sees who has every notebook open: who has accepted what, when it was chosen, and what that took. */
import { defineChecks, majority, metricValue, durationValue, type Micros, type NodeId } from "#sdk";
import type { PaxosMessage, Proposal } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { acceptanceIn, acceptors, learnedIn } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents, PaxosMessage>();

// ── Who has accepted what ─────────────────────────────────────────────────────────────────────────────────────

interface Count extends Proposal {
  readonly by: readonly NodeId[];
}

/**
 * How many acceptors have accepted the newest proposal that any has, which is the one with the highest number: with a majority it is
 * chosen, even if nobody knows.
 */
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

// ── What it took ──────────────────────────────────────────────────────────────────────────────────────────────

interface Cost {
  readonly rounds: number;
  /** When the first round began; null before. */
  readonly began: Micros | null;
  /** Since then, until a learner knew. */
  readonly messages: number;
  /** How long after that the first learner knew the value; null before it does. */
  readonly took: Micros | null;
}

/**
 * Rounds, messages and time from the first round's beginning until a learner knows the value. A round that nothing disturbs
 * takes four one-way delays and two writes; n acceptors and l learners send and get 4n + nl messages in it.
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
    metricValue("rounds", "rounds begun", rounds),
    metricValue("messages-to-learn", "messages until known", took === null ? null : messages),
    durationValue("time-to-learn", "until known", took),
  ],
});

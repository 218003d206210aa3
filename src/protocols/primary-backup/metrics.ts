/**
 * Measures the cost of a failover in lost writes (the recovery point) and downtime (the recovery time), and the
 * latency cost of waiting for backups.
 */
import { defineChecks, errorCount, durationValue, metricValue, type Micros } from "#sdk";
import { afterStep, NOTHING_YET, type Acknowledgements } from "./invariants.ts";
import { serverIn } from "./selectors.ts";
import { isPrimary } from "./state.ts";

const { defineMetric } = defineChecks();

/** Counts the running servers that act as the primary. More than one is a split brain. */
export const primaries = defineMetric<number>({
  id: "primaries",
  start: () => 0,
  step: (_, __, world) =>
    world.nodes.map(serverIn).filter((server) => server && isPrimary(server)).length,
  read: (count) => [
    metricValue("primaries", "acting primaries", count, {
      kind: "current",
      tone: count === 1 ? "plain" : "bad",
    }),
  ],
});

// ── Recovery ──────────────────────────────────────────────────────────────────────────────────────────────────

interface Recovery {
  readonly acknowledgements: Acknowledgements;
  readonly lost: number;
  /** When the current primary went down, or null if it's up. */
  readonly failed: Micros | null;
  /** When a write was last acknowledged. */
  readonly lastAcknowledged: Micros;
  /** When the outage of the failover in progress began. */
  readonly since: Micros | null;
  readonly rpo: Micros | null;
  readonly rto: Micros | null;
  /** The current time. Storing it changes the state during an outage, so the page rereads the metric. */
  readonly now: Micros;
}

export const recovery = defineMetric<Recovery>({
  id: "recovery",
  start: () => ({
    acknowledgements: NOTHING_YET,
    lost: 0,
    failed: null,
    lastAcknowledged: 0,
    since: null,
    rpo: null,
    rto: null,
    now: 0,
  }),
  step(state, step, world) {
    const { present } = state.acknowledgements;
    let next = state;
    for (const { type, node, time } of step.events)
      if ((type === "crash" || type === "pause") && node === present?.id && next.failed === null)
        next = { ...next, failed: time };
    const acknowledgements = afterStep(next.acknowledgements, step, world);
    if (acknowledgements !== next.acknowledgements) next = { ...next, acknowledgements };
    const { lost, present: now } = acknowledgements;
    // The first primary doesn't count as a failover.
    if (now !== present && present !== null) {
      const failure = next.failed ?? next.lastAcknowledged;
      next = { ...next, failed: null, since: failure, rpo: 0 };
    }
    if (lost.length > 0) {
      const failure = Math.max(next.since ?? 0, ...lost.map(({ at }) => at));
      const oldest = Math.min(...lost.map(({ at }) => at));
      next = {
        ...next,
        lost: next.lost + lost.length,
        rpo: Math.max(next.rpo ?? 0, failure - oldest),
      };
    }
    for (const event of step.events) {
      if (event.type !== "return" || event.data.outcome !== "ok") continue;
      const answer = step.events.find(({ type }) => type === "deliver");
      // The primary came back without a failover, so that outage isn't part of the next one.
      if (next.failed !== null && event.data.began > next.failed && answer?.peer === now?.id)
        next = { ...next, failed: null };
      if (event.data.operation.f === "write") next = { ...next, lastAcknowledged: event.time };
      if (next.since !== null && answer?.peer === now?.id)
        next = { ...next, since: null, rto: event.time - next.since };
    }
    if (next.since === null) return next;
    return next.now === world.time ? next : { ...next, now: world.time };
  },
  read({ lost, rpo, rto, since, now }) {
    const waiting = since === null ? null : now - since;
    return [
      errorCount("lost-writes", "acknowledged writes lost", lost),
      durationValue("rpo", "last failover: data lost (RPO)", rpo, {
        tone: rpo === null ? "plain" : rpo > 0 ? "bad" : "good",
      }),
      durationValue("rto", "last failover: downtime (RTO)", waiting ?? rto, {
        tone: waiting === null ? "plain" : "bad",
      }),
    ];
  },
});

// ── What waiting costs ────────────────────────────────────────────────────────────────────────────────────────

/** How many recent writes the median covers. */
const SAMPLE = 5;

/** The latest writes under one replication mode. A write that timed out counts with the time that its client waited. */
interface Writes {
  readonly durations: readonly Micros[];
  /** When a write last succeeded. */
  readonly succeeded: Micros;
}

const LABELS = {
  asynchronous: "async write",
  "semi-synchronous": "semi-sync write",
  synchronous: "sync write",
};

/** Shows the median duration of the latest writes under each replication mode, side by side. */
export const writeLatency = defineMetric<Readonly<Record<string, Writes>>>({
  id: "write-latency",
  start: () => ({}),
  on: {
    return(byMode, { data, time }, { settings: { parameters } }) {
      if (data.operation.f !== "write") return byMode;
      const mode = parameters["replication"]!;
      const { durations = [], succeeded = 0 } = byMode[mode] ?? {};
      // A client that crashes abandons its write early, which says nothing about the servers.
      if (data.outcome !== "ok" && time - data.began < (median(durations) ?? 0)) return byMode;
      const writes = {
        durations: [...durations, time - data.began].slice(-SAMPLE),
        succeeded: data.outcome === "ok" ? time : succeeded,
      };
      return { ...byMode, [mode]: writes };
    },
  },
  read: (byMode) =>
    Object.entries(LABELS).map(([mode, label]) =>
      durationValue(`write-${mode}`, label, median(byMode[mode]?.durations), {
        kind: "latency",
        measuredAt: byMode[mode]?.succeeded ?? null,
      }),
    ),
});

function median(durations: readonly Micros[] = []): Micros | null {
  return durations.toSorted((a, b) => a - b)[Math.floor(durations.length / 2)] ?? null;
}

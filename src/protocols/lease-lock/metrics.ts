/** What the lock comes to, in numbers; and who believes to hold it while it is lent to somebody else. */
import {
  badAbove,
  defineChecks,
  errorCount,
  metricValue,
  durationValue,
  type Annotation,
  type EventId,
  type Micros,
  type NodeId,
  type TraceEvent,
} from "#sdk";
import { annotations, type logEvents } from "./text.ts";
import type { Lease } from "./service-state.ts";
import { believesItHoldsLock } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

interface Tally {
  /** Writes that the storage took, and by how much the count rose by them. */
  readonly taken: number;
  readonly risen: number;
  /** Writes that it refused for their token. */
  readonly refused: number;
  /** Since when each client waits for the lock. */
  readonly waiting: ReadonlyMap<NodeId, Micros>;
  readonly longest: Micros | null;
  /** Who believes that it holds the lock. */
  readonly believers: ReadonlySet<NodeId>;
  readonly annotation: Annotation | null;
}

function toggled<T>(set: ReadonlySet<T>, one: T, there: boolean): ReadonlySet<T> {
  if (set.has(one) === there) return set;
  const next = new Set(set);
  if (there) next.add(one);
  else next.delete(one);
  return next;
}

function annotateOutlived(old: NodeId, lease: Lease, cause: EventId): Annotation {
  return { node: old, ...annotations.outlived(lease, old), cause };
}

function believing(tally: Tally, node: NodeId, there: boolean): Tally {
  const believers = toggled(tally.believers, node, there);
  return believers === tally.believers ? tally : { ...tally, believers };
}

function afterGrant(tally: Tally, lease: Lease, { id, time }: TraceEvent): Tally {
  const since = tally.waiting.get(lease.client);
  const old = [...tally.believers].find((believer) => believer !== lease.client);
  const longest = since === undefined ? tally.longest : Math.max(tally.longest ?? 0, time - since);
  const waiting = new Map(tally.waiting);
  waiting.delete(lease.client);
  const annotation = old === undefined ? tally.annotation : annotateOutlived(old, lease, id);
  return { ...tally, longest, waiting, annotation };
}

/** Lambs written and lost, writes refused, believers at this moment, and the longest wait for the lock. */
export const lockTally = defineMetric<Tally>({
  id: "lock",
  start: () => ({
    taken: 0,
    risen: 0,
    refused: 0,
    waiting: new Map(),
    longest: null,
    believers: new Set(),
    annotation: null,
  }),
  on: {
    call: (tally, { node, time }) => ({
      ...tally,
      waiting: new Map(tally.waiting).set(node, time),
    }),
    crash: (tally, { node }) => believing(tally, node, false),
    stateName: (tally, { node, data }) => believing(tally, node, believesItHoldsLock(data.to)),
    log: {
      granted: afterGrant,
      wrote: (tally, { before, value = 0 }) => ({
        ...tally,
        taken: tally.taken + 1,
        risen: tally.risen + value - before,
      }),
      refused: (tally, request) => ({
        ...tally,
        refused: tally.refused + Number("value" in request),
      }),
    },
  },
  read: ({ taken, risen, refused, longest, believers }) => [
    metricValue("taken", "writes taken", taken),
    errorCount("lost", "updates lost", taken - risen),
    metricValue("refused", "writes refused", refused),
    metricValue("believers", "believe to hold it", believers.size, badAbove(1)),
    durationValue("wait", "longest wait", longest),
  ],
  annotate: ({ annotation }, before) => (annotation === before.annotation ? null : annotation),
});

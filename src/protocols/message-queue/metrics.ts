/** Measures the queue's length and counts redeliveries and duplicates. */
import {
  defineChecks,
  errorCount,
  groupFault,
  metricValue,
  type Annotation,
  type EventId,
  type NodeId,
  type World,
} from "#sdk";
import { annotations, type logEvents } from "./text.ts";
import { after, producerOf, type Outcomes } from "./outcomes.ts";
import { capacityOf, type StoredMessage } from "./state.ts";
import { brokerIn, deadOf, queueOf, WORKER } from "./selectors.ts";

interface Tally {
  readonly outcomes: Outcomes;
  readonly queue: readonly StoredMessage[];
  readonly dead: readonly StoredMessage[];
  readonly capacity: number;
  /** The percentage of the workers that can't exchange messages with the broker. */
  readonly unreachable: number;
  /** The number of deliveries after each message's first. */
  readonly redeliveries: number;
  /** The number of distinct jobs finished. `duplicates` counts the repeats. */
  readonly done: number;
  readonly duplicates: number;
  /** The latest remark for the canvas. */
  readonly remark: Annotation | null;
}

/** Creates a remark about a duplicate, to be shown at the job's producer. */
function annotateDuplicate(job: string, times: number, worker: NodeId, cause: EventId): Annotation {
  return {
    node: producerOf(job),
    ...annotations.doneTwice(job, worker, times),
    cause,
  };
}

function unreachableIn(world: World): number {
  const broker = brokerIn(world);
  const workers = world.nodes.filter(({ spec }) => spec.kind === WORKER);
  const lost = workers.filter(({ spec }) =>
    groupFault(world, [broker, spec.id], { maxLoss: 0.99 }),
  );
  return Math.round((100 * lost.length) / workers.length);
}

const sizes = (world: World) => ({
  queue: queueOf(world),
  dead: deadOf(world),
  capacity: capacityOf(world.settings),
});

export const queueTally = defineChecks<typeof logEvents>().defineMetric<Tally>({
  id: "queue",
  start: (world) => ({
    outcomes: new Map(),
    ...sizes(world),
    unreachable: unreachableIn(world),
    redeliveries: 0,
    done: 0,
    duplicates: 0,
    remark: null,
  }),
  on: {
    log: {
      accepted: (tally, data, event) => ({
        ...tally,
        outcomes: after.accepted(tally.outcomes, data, event),
      }),
      "handed-out": (tally, { again }) =>
        again > 0 ? { ...tally, redeliveries: tally.redeliveries + again } : tally,
      done(tally, data, { id, node }) {
        const outcomes = after.done(tally.outcomes, data);
        // A forgotten job was closed long ago, so it was done before unless it was dead-lettered.
        const wasDead = tally.dead.some(({ body }) => body.id === data.job);
        const times = outcomes.get(data.job)?.done ?? (wasDead ? 1 : 2);
        if (times === 1) return { ...tally, outcomes, done: tally.done + 1 };
        const annotation = annotateDuplicate(data.job, times, node, id);
        return { ...tally, outcomes, duplicates: tally.duplicates + 1, remark: annotation };
      },
      "dead-lettered": (tally, data) => ({
        ...tally,
        outcomes: after["dead-lettered"](tally.outcomes, data),
      }),
    },
  },
  step(tally, _, world) {
    const { queue, dead, capacity } = sizes(world);
    const same = queue === tally.queue && dead === tally.dead && capacity === tally.capacity;
    const unreachable = unreachableIn(world);
    return same && unreachable === tally.unreachable
      ? tally
      : { ...tally, queue, dead, capacity, unreachable };
  },
  read: ({ queue, dead, capacity, unreachable, done, redeliveries, duplicates }) => [
    metricValue("depth", "in the queue", queue.length, {
      kind: "current",
      tone: queue.length > capacity ? "bad" : "plain",
    }),
    metricValue(
      "in-flight",
      "in flight",
      queue.filter(({ visibleAt }) => visibleAt !== null).length,
      { kind: "current" },
    ),
    metricValue("done", "done", done),
    metricValue("redeliveries", "redeliveries", redeliveries),
    errorCount("duplicates", "duplicates", duplicates),
    metricValue("dead", "dead-lettered", dead.length, { kind: "current" }),
    metricValue("unreachable", "workers unreachable", unreachable, { kind: "current", unit: "%" }),
  ],
  annotate: ({ remark }, before) => (remark === before.remark ? null : remark),
});

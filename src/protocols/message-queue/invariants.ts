/** The guarantees of a work queue: it loses no accepted job, and it limits both deliveries and its length. */
import { defineChecks, disksSurvive, violated, type EventId, type NodeId } from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import { after, isOpen, type Outcomes } from "./outcomes.ts";
import { capacityOf } from "./state.ts";
import { brokerIn, deadOf, isStillLive, maxReceiveCountIn, queueOf } from "./selectors.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

/** Every accepted job is done, is dead-lettered, or still exists somewhere so that it can be done. */
const atLeastOnce = defineInvariant<Outcomes>({
  ...invariantInfo.atLeastOnce,
  assumes: [disksSurvive],
  start: () => new Map(),
  on: { log: after },
  step(outcomes, { events: [event] }, world) {
    if (!event) return outcomes;
    const kept = new Set([...queueOf(world), ...deadOf(world)].map(({ body }) => body.id));
    for (const [job, outcome] of outcomes) {
      if (!isOpen(outcome) || kept.has(job) || isStillLive(job, world)) continue;
      return violated({
        ...verdicts.jobLost(job, event.time),
        nodes: [...new Set([brokerIn(world), ...(event.node === null ? [] : [event.node])])],
        events: [outcome.accepted, event.id],
      });
    }
    return outcomes;
  },
});

/** No message is delivered more than `maxReceiveCount` times. */
const boundedReceives = defineInvariant<null>({
  ...invariantInfo.boundedReceives,
  start: () => null,
  on: {
    log: {
      "handed-out"(_, { worker }, { id }, world) {
        const most = maxReceiveCountIn(world);
        const over = queueOf(world).find(({ receiveCount }) => receiveCount > most);
        if (over === undefined) return null;
        const { body, receiveCount } = over;
        return violated({
          ...verdicts.tooManyReceives(body.id, most, worker, receiveCount),
          nodes: [brokerIn(world), worker],
          events: [id],
        });
      },
    },
  },
});

/** The broker accepts no message beyond its capacity. The state holds the last few events that grew the queue. */
const boundedQueue = defineInvariant<readonly EventId[]>({
  ...invariantInfo.boundedQueue,
  start: () => [],
  on: {
    log: {
      accepted(before, _, { id }, world) {
        const events = [...before, id].slice(-4);
        const depth = queueOf(world).length;
        const capacity = capacityOf(world.settings);
        if (depth <= capacity) return events;
        return violated({
          ...verdicts.overCapacity(capacity, depth),
          nodes: [brokerIn(world)],
          events,
        });
      },
    },
  },
});

interface Completion {
  readonly job: string;
  readonly worker: NodeId;
  readonly event: EventId;
}

/** The number of finished jobs that `noDuplicates` remembers. */
const MAX_COMPLETIONS = 1_000;

/** No job is done twice. A queue can't guarantee this, so the check only points out when it happens. */
export const noDuplicates = defineInvariant<readonly Completion[]>({
  ...invariantInfo.noDuplicates,
  guaranteed: () => false,
  start: () => [],
  missed: (finished) =>
    finished.length < MAX_COMPLETIONS ? null : "the check no longer remembers the oldest jobs",
  on: {
    log: {
      done(finished, { job }, { node, id }) {
        const first = finished.find((completion) => completion.job === job);
        if (!first)
          return [...finished.slice(1 - MAX_COMPLETIONS), { job, worker: node, event: id }];
        return violated({
          ...verdicts.doneTwice(job, node),
          nodes: [...new Set([first.worker, node])],
          events: [first.event, id],
        });
      },
    },
  },
});

export const queueInvariants = [atLeastOnce, boundedReceives, boundedQueue];

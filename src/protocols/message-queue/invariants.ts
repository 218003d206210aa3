/** What must hold of a work queue: nothing that was accepted is lost, nothing goes round for ever, and there is never too much of it. */
import { defineChecks, disksSurvive, violated, type EventId } from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import { after, isOpen, type Outcomes } from "./outcomes.ts";
import { capacityOf } from "./state.ts";
import { brokerIn, deadOf, isStillLive, maxReceiveCountIn, queueOf } from "./selectors.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

/**
 * What the broker has accepted stays its own until it is done or put aside. As safety: at no moment is a job neither, and with nobody
 * who could still do it.
 */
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

/** No message is handed out more often than `maxReceiveCount`. What is, goes round for ever: that is how poison takes the workers. */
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

/** The broker takes no message beyond its bound: what it cannot keep stays with its producer. It remembers by what the queue grew last. */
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

export const queueInvariants = [atLeastOnce, boundedReceives, boundedQueue];

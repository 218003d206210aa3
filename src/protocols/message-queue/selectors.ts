/** What onlookers (judges, meters, set-ups) may see of broker, workers and producers. */
import { nodeSelectors, type NodeId, type World } from "#sdk";
import type { QueueMessage } from "./messages.ts";
import type { ProducerContext } from "./producer.ts";
import type { BrokerConfig, BrokerContext, BrokerDisk, Poll, StoredMessage } from "./state.ts";
import type { WorkerContext } from "./worker.ts";

/** The kinds of nodes. */
export const BROKER = "broker";
export const WORKER = "worker";
export const PRODUCER = "client";

const brokers = nodeSelectors<BrokerContext>(BROKER);
const workers = nodeSelectors<WorkerContext>(WORKER);
const producers = nodeSelectors<ProducerContext>(PRODUCER);

const NOTHING: readonly StoredMessage[] = [];

const diskOf = (world: World) => brokers.one(world).disk as Partial<BrokerDisk>;

export const brokerIn = (world: World): NodeId => brokers.one(world).spec.id;

/** The queue, also while the broker is down: ready and in flight, by age. */
export const queueOf = (world: World) => diskOf(world).queue ?? NOTHING;

/** The dead-letter queue, also while the broker is down. */
export const deadOf = (world: World) => diskOf(world).dead ?? NOTHING;

/** How often a message may be handed out at most. */
export function maxReceiveCountIn(world: World): number {
  return (brokers.one(world).spec.config as BrokerConfig).maxReceiveCount;
}

/** The workers' requests that wait for a job, the oldest first; none while the broker is down. */
export function pollsOf(world: World): readonly Poll[] {
  return brokers.getContext(brokers.one(world))?.polls ?? [];
}

/** Whether anybody could still do it, or hand it over once more: a worker, a producer, or a message that arrives. */
export function isStillLive(job: string, world: World): boolean {
  const isThisJob = ({ body }: { readonly body: { readonly id: string } }): boolean =>
    body.id === job;
  return (
    world.nodes.some(
      (node) =>
        workers.getContext(node)?.tasks.some(isThisJob) ||
        producers.getContext(node)?.job?.id === job,
    ) ||
    (world.arriving() as readonly QueueMessage[]).some(
      (message) =>
        (message.type === "SendMessage" && isThisJob(message)) ||
        (message.type === "ReceiveMessageResult" && message.messages.some(isThisJob)),
    )
  );
}

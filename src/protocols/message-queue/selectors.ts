/** Selectors that give invariants, metrics, and presets access to the nodes. */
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

/** Returns the ready and in-flight messages, oldest first, even while the broker is down. */
export const queueOf = (world: World) => diskOf(world).queue ?? NOTHING;

/** Returns the dead-letter queue, even while the broker is down. */
export const deadOf = (world: World) => diskOf(world).dead ?? NOTHING;

/** Returns the maximum number of deliveries per message. */
export function maxReceiveCountIn(world: World): number {
  return (brokers.one(world).spec.config as BrokerConfig).maxReceiveCount;
}

/** Returns the waiting polls, oldest first. There are none while the broker is down. */
export function pollsOf(world: World): readonly Poll[] {
  return brokers.getContext(brokers.one(world))?.polls ?? [];
}

/** Whether a worker, a producer, or a message in flight still has a copy of the job. */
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

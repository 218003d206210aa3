/** What the broker knows, and the pure functions that move it. */
import {
  numberOf,
  type Boot,
  type Micros,
  type NodeId,
  type Received,
  type Settings,
  type StepInput,
} from "#sdk";
import type { ConsumerAck, Delivery, Job, ReceiveMessage, SendMessage } from "./messages.ts";

/** The broker's parameters. Times are local µs. */
export interface BrokerConfig {
  /** How often a message is handed out at most. */
  readonly maxReceiveCount: number;
  /** So many messages fit into its memory. One more, and it falls over. */
  readonly memory: number;
  /** How long it keeps a worker's request for jobs while there are none. */
  readonly waitTime: Micros;
  /** How long it takes to come up again after it has fallen over. */
  readonly recovery: Micros;
}

/** A message in the queue. */
export interface StoredMessage {
  /** The broker's own number; smaller is older. */
  readonly id: number;
  readonly body: Job;
  readonly receiveCount: number;
  /** Who got it last. */
  readonly receiver: NodeId | null;
  /** In flight until this monotonic time, unless it is acknowledged before; null: ready for a node that asks. */
  readonly visibleAt: Micros | null;
}

/** A worker's request that has not been answered yet. */
export interface Poll {
  readonly worker: NodeId;
  readonly most: number;
  /** Monotonic time; nobody waits for its answer any more afterwards. */
  readonly until: Micros;
}

/** What a crash leaves in place. */
export interface BrokerDisk {
  /** By age, whatever has become of a message since: one that comes back is where it was. */
  readonly queue: readonly StoredMessage[];
  /** The dead-letter queue, the oldest first. */
  readonly dead: readonly StoredMessage[];
  /** The next message's number. */
  readonly next: number;
}

export interface BrokerContext extends BrokerDisk {
  readonly config: BrokerConfig;
  readonly settings: Settings;
  /** Requests that wait for a job, the oldest first. */
  readonly polls: readonly Poll[];
}

/** What moves it at a moment. Timeouts are on disk, so the monotonic clock tells them: it goes on through a crash. */
export type ClockInput = Pick<StepInput, "monotonic">;

/** Off: a job that is never acknowledged is handed out for ever. */
export const DEAD_LETTER = "dead-letter";
/** Off: whatever is sent is taken. */
export const BACKPRESSURE = "backpressure";
/** Off: what is handed out is deleted, and nobody acknowledges it. */
export const ACK_AFTER_WORK = "ack-after-work";

/** The broker as it wakes up with what its disk holds. */
export function initialContext({
  disk,
  config,
  settings,
}: Pick<Boot, "disk" | "config" | "settings">) {
  const { queue = [], dead = [], next = 1 } = disk as Partial<BrokerDisk>;
  const broker = { config: config as BrokerConfig, settings, queue, dead, next, polls: [] };
  return broker satisfies BrokerContext;
}

// ── Taking jobs in ────────────────────────────────────────────────────────────────────────────────────────────

/** How many messages the queue may hold under these settings. */
export function capacityOf({ parameters }: Settings): number {
  return numberOf(parameters["capacity"]);
}

/** Ready or in flight: what the bound counts. The dead-letter queue is another queue. */
export function isFull({ queue, settings }: BrokerContext): boolean {
  return queue.length >= capacityOf(settings);
}

export function accept({ queue, next }: BrokerContext, { body }: SendMessage) {
  const message = { id: next, body, receiveCount: 0, receiver: null, visibleAt: null };
  return { queue: [...queue, message], next: next + 1 };
}

// ── Handing jobs out ──────────────────────────────────────────────────────────────────────────────────────────

/** A worker's latest request takes the place of an earlier one, at the end of the line. */
export function addPoll(broker: BrokerContext, request: Received<ReceiveMessage>) {
  const { from: worker, maxNumberOfMessages: most, monotonic } = request;
  const until = monotonic + broker.config.waitTime;
  return { polls: [...dropPolls(broker, request).polls, { worker, most, until }] };
}

/** A worker's connection is closed, and its request with it. */
export function dropPolls({ polls }: BrokerContext, { from }: { readonly from: NodeId }) {
  return { polls: polls.filter(({ worker }) => worker !== from) };
}

/** The oldest message that has been handed out as often as is allowed and has come back all the same; null while there is none. */
export function exhausted({ queue, config, settings }: BrokerContext): StoredMessage | null {
  if (settings.rules[DEAD_LETTER] === false) return null;
  return (
    queue.find(
      ({ visibleAt, receiveCount }) => visibleAt === null && receiveCount >= config.maxReceiveCount,
    ) ?? null
  );
}

/** Moves the oldest exhausted message to the dead-letter queue. */
export function deadLetter(broker: BrokerContext) {
  const message = exhausted(broker)!;
  return {
    queue: broker.queue.filter((queued) => queued !== message),
    dead: [...broker.dead, message],
  };
}

/** What is handed out next, as it stands in the queue afterwards, and to whom. */
export interface Offer {
  readonly worker: NodeId;
  readonly messages: readonly StoredMessage[];
}

/** The oldest ready messages for the worker that has waited longest; null while nobody waits, or nothing is ready. */
export function nextOffer(
  { queue, polls, settings }: BrokerContext,
  { monotonic }: ClockInput,
): Offer | null {
  const poll = polls.find(({ until }) => until > monotonic);
  if (poll === undefined) return null;
  const visibleAt = monotonic + visibilityOf(settings);
  const messages = queue
    .filter((message) => message.visibleAt === null)
    .slice(0, poll.most)
    .map((message) => ({
      ...message,
      receiveCount: message.receiveCount + 1,
      receiver: poll.worker,
      visibleAt,
    }));
  return messages.length === 0 ? null : { worker: poll.worker, messages };
}

/** For how long a message is handed to nobody else, in µs. */
export function visibilityOf({ parameters }: Settings): Micros {
  return numberOf(parameters["visibility"] ?? "0");
}

export function deliver(broker: BrokerContext, input: ClockInput) {
  const { worker, messages } = nextOffer(broker, input)!;
  const handed = new Map(messages.map((message) => [message.id, message]));
  return {
    queue: waitsForAck(broker.settings)
      ? broker.queue.map((message) => handed.get(message.id) ?? message)
      : broker.queue.filter(({ id }) => !handed.has(id)),
    polls: broker.polls.filter((poll) => poll.worker !== worker && poll.until > input.monotonic),
  };
}

/** Whether a message stays in the queue until its worker has acknowledged it. */
export function waitsForAck({ rules }: Settings): boolean {
  return rules[ACK_AFTER_WORK] !== false;
}

export function deliveryOf(message: StoredMessage, settings: Settings): Delivery {
  const { body, receiveCount } = message;
  const delivery: Delivery = { body, receiptHandle: receiptOf(message), receiveCount };
  return waitsForAck(settings) ? delivery : { ...delivery, noAck: true };
}

function receiptOf({ id, receiveCount }: StoredMessage): string {
  return `${id}#${receiveCount}`;
}

// ── What becomes of them ──────────────────────────────────────────────────────────────────────────────────────

/** Names the receive of a message. */
type Receipt = Pick<ConsumerAck, "receiptHandle">;

/** The message whose latest receive is named, ready again or not; null for an older receive, and for what is gone. */
export function acknowledged({ queue }: BrokerContext, ack: Receipt): StoredMessage | null {
  return queue.find((message) => receiptOf(message) === ack.receiptHandle) ?? null;
}

export function remove(broker: BrokerContext, ack: Receipt) {
  const message = acknowledged(broker, ack);
  return { queue: broker.queue.filter((queued) => queued !== message) };
}

/** Messages in flight whose visibility timeout is over. */
export function due({ queue }: BrokerContext, { monotonic }: ClockInput): readonly StoredMessage[] {
  return queue.filter(({ visibleAt }) => visibleAt !== null && visibleAt <= monotonic);
}

/** Makes ready again what nobody has acknowledged in time. */
export function requeueExpired(broker: BrokerContext, input: ClockInput) {
  const back = due(broker, input);
  return {
    queue: broker.queue.map((message) =>
      back.includes(message) ? { ...message, visibleAt: null } : message,
    ),
  };
}

/** When the first visibility timeout ends, as monotonic time; null while nothing is in flight. */
export function firstDue({ queue }: BrokerContext): Micros | null {
  const times = queue.flatMap(({ visibleAt }) => visibleAt ?? []);
  return times.length === 0 ? null : Math.min(...times);
}

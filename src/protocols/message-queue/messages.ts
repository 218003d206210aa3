/**
 * The messages between producers, the broker, and workers. Requests have their Amazon SQS names, and acks have their
 * AMQP 0-9-1 names. In both directions, `basic.ack` means that the receiver can forget the job.
 */

/** A unit of work. */
export interface Job {
  /** The producer's ID and a sequence number, such as `p1.3`. */
  readonly id: string;
  /** Whether the job always fails, after occupying a worker until its time limit. */
  readonly poison: boolean;
}

/** Submits a job. The producer resends it until it gets a response. */
export interface SendMessage {
  readonly type: "SendMessage";
  readonly body: Job;
}

/** The broker has the job on disk: a publisher confirm. */
export interface PublisherAck {
  readonly type: "basic.ack";
  readonly job: string;
}

/** The broker rejected the job because the queue is full (`x-overflow: reject-publish`). */
export interface PublisherNack {
  readonly type: "basic.nack";
  readonly job: string;
}

/** Asks for a batch of jobs. The broker holds the request until a job is ready (long polling). */
export interface ReceiveMessage {
  readonly type: "ReceiveMessage";
  readonly maxNumberOfMessages: number;
}

/** One delivery of a job. */
export interface Delivery {
  readonly body: Job;
  /** Identifies this delivery. The worker includes it in its ack. */
  readonly receiptHandle: string;
  /** The number of deliveries so far, including this one. */
  readonly receiveCount: number;
  /** Set if the broker has already deleted the message and expects no ack (AMQP's `no-ack`). */
  readonly noAck?: true;
}

/** The jobs that a worker gets, at least one. */
export interface ReceiveMessageResult {
  readonly type: "ReceiveMessageResult";
  readonly messages: readonly Delivery[];
}

/** The worker is done with a job, and the broker may delete it (SQS: `DeleteMessage`). */
export interface ConsumerAck {
  readonly type: "basic.ack";
  readonly job: string;
  readonly receiptHandle: string;
}

/** Tells the broker that a worker crashed and its connection closed. */
export interface ConnectionClosed {
  readonly type: "ConnectionClosed";
}

export type QueueMessage =
  | SendMessage
  | PublisherAck
  | PublisherNack
  | ReceiveMessage
  | ReceiveMessageResult
  | ConsumerAck
  | ConnectionClosed;

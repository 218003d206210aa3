/** The storage's context and the pure functions on it. */
import type { Disk, Micros, NodeId, Settings } from "#sdk";
import type { StorageAnswer, StorageRequest } from "./messages.ts";
import { FENCING_TOKEN } from "./rules.ts";

/** The storage's parameters. */
export interface StorageConfig {
  /** The time to serve one request, including its disk write, in local µs. */
  readonly serviceTime: Micros;
}

/** A write that the storage accepted. */
export interface AcceptedWrite {
  readonly client: NodeId;
  readonly token: number;
  readonly value: number;
  /** The count before this write. */
  readonly before: number;
  /** The highest token seen before this write. */
  readonly newest: number;
}

/** The storage's durable fields. */
export interface StorageDisk extends Disk {
  readonly value?: number;
  readonly newest?: number;
  readonly done?: Readonly<Record<NodeId, number>>;
  readonly writes?: readonly AcceptedWrite[];
}

/** A request and who sent it. */
export interface IncomingRequest {
  readonly client: NodeId;
  readonly request: StorageRequest;
}

export interface StorageContext {
  readonly config: StorageConfig;
  readonly rules: Settings["rules"];
  /** The stored count. */
  readonly value: number;
  /** The highest token that any request has carried. */
  readonly newest: number;
  /** Each client's latest turn whose write was accepted. A duplicate is acknowledged but not applied. */
  readonly done: Readonly<Record<NodeId, number>>;
  /** The latest writes, oldest first. */
  readonly writes: readonly AcceptedWrite[];
  readonly queue: readonly IncomingRequest[];
  /** The sender of the latest request, if the storage rejected it. Only the view uses it. */
  readonly rejected: NodeId | null;
}

/** The number of writes that the storage keeps for display. */
const REMEMBERED = 6;

/** Returns the storage's context at boot. */
export function initialContext(
  disk: Disk,
  config: StorageConfig,
  rules: Settings["rules"],
): StorageContext {
  const { value = 0, newest = 0, done = {}, writes = [] } = disk as StorageDisk;
  return { config, rules, value, newest, done, writes, queue: [], rejected: null };
}

/** The result of serving a request. */
export interface Served {
  /** The fields that change, all of which are durable. */
  readonly changes: Pick<Partial<StorageContext>, "value" | "newest" | "done" | "writes">;
  /** The reply, or null if the client is no longer waiting for one. */
  readonly answer: StorageAnswer | null;
  readonly note: "read" | "wrote" | "refused" | "copy";
}

/** Serves one request without changing the context. */
export function serve(context: StorageContext, { client, request }: IncomingRequest): Served {
  const { rules, value, newest, done, writes } = context;
  const { op, token } = request;
  const last = done[client] ?? 0;
  if (request.type === "Write" && op <= last)
    return { changes: {}, answer: op === last ? { type: "Done", op } : null, note: "copy" };
  if (rules[FENCING_TOKEN] !== false && token < newest)
    return { changes: {}, answer: { type: "Refused", op, newest }, note: "refused" };
  const fence = token > newest ? { newest: token } : {};
  if (request.type === "Read")
    return { changes: fence, answer: { type: "Contents", op, value }, note: "read" };
  const accepted: AcceptedWrite = { client, token, value: request.value, before: value, newest };
  return {
    changes: {
      ...fence,
      value: request.value,
      done: { ...done, [client]: op },
      writes: [...writes, accepted].slice(-REMEMBERED),
    },
    answer: { type: "Done", op },
    note: "wrote",
  };
}

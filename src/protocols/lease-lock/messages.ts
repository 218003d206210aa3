/** The messages that clients exchange with the lock service and the storage. */
import type { Micros } from "#sdk";

/** Requests the lock. The client resends it until the lock is granted, and keeps its place in the queue. */
export interface Acquire {
  readonly type: "Acquire";
  /** The number of the client's turn. Each turn acquires the lock once. */
  readonly op: number;
  /** The client's monotonic clock when it sent this copy. */
  readonly asked: Micros;
}

/** Grants the lock. */
export interface Grant {
  readonly type: "Grant";
  readonly op: number;
  /** The fencing token, which increases with every grant. */
  readonly token: number;
  /** The time left on the lease, in µs on the service's clock. Null if leases don't expire. */
  readonly lease: Micros | null;
  /** The `asked` time of the request being answered. The lease can't have started earlier. */
  readonly asked: Micros;
}

/** Releases the lock before the lease expires. */
export interface Release {
  readonly type: "Release";
  readonly token: number;
}

/** Requests the stored count. */
export interface Read {
  readonly type: "Read";
  readonly op: number;
  readonly token: number;
}

export interface Contents {
  readonly type: "Contents";
  readonly op: number;
  readonly value: number;
}

/** Replaces the stored count. */
export interface Write {
  readonly type: "Write";
  readonly op: number;
  readonly token: number;
  readonly value: number;
}

/** Acknowledges that a write is on disk. */
export interface Done {
  readonly type: "Done";
  readonly op: number;
}

/** Rejects a request because the storage has seen a higher token. */
export interface Refused {
  readonly type: "Refused";
  readonly op: number;
  /** The highest token that the storage has seen. */
  readonly newest: number;
}

export type StorageRequest = Read | Write;
export type StorageAnswer = Contents | Done | Refused;
export type LeaseMessage = Acquire | Grant | Release | StorageRequest | StorageAnswer;

/** The messages between clients and replicas. Each carries the timestamp of its send event in `at`. */
import type { LWWWrite } from "#sdk";
import type { HLC } from "./clock.ts";

/** A value with its timestamp and the client that wrote it. */
export interface Version extends LWWWrite {
  readonly client: string;
  /** The client's operation number. */
  readonly op: number;
}

/** A client's read. `at` is the highest timestamp that the client has seen, or null if it doesn't send one. */
export interface Read {
  readonly type: "Read";
  readonly op: number;
  readonly key: string;
  readonly at: HLC | null;
}

export interface Write {
  readonly type: "Write";
  readonly op: number;
  readonly key: string;
  readonly value: string;
  readonly at: HLC | null;
}

/** A response, with the version that a read found or a write created. */
export interface Reply {
  readonly type: "Reply";
  readonly op: number;
  readonly f: "read" | "write";
  readonly version: Version | null;
  readonly at: HLC;
}

/** The sender's version of a key, for the receiver to merge. */
export interface Replicate {
  readonly type: "Replicate";
  readonly key: string;
  readonly version: Version;
  readonly at: HLC;
}

/** Confirms that the sender has this version or a later one. */
export interface Ack {
  readonly type: "Ack";
  readonly key: string;
  readonly version: Version;
  readonly at: HLC;
}

export type StoreMessage = Read | Write | Reply | Replicate | Ack;

/** Returns a write's unique name, such as `c1 3`. */
export function writeOf({ client, op }: Pick<Version, "client" | "op">): string {
  return `${client} ${op}`;
}

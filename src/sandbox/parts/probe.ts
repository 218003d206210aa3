/**
 * Reports the moments in a request's life that send no message, such as a thread starting on a call. A probe only
 * listens, and it's attached only while a trace is being built from a replay.
 */
import type { NodeId } from "#sdk";
import type { Attempt } from "./attempt.ts";
import type { Incoming, Result } from "./contract.ts";

export interface Probe {
  /** An attempt goes to a node. It's reported again each time a store redirects it. */
  sent(from: NodeId, attempt: Attempt, to: NodeId): void;
  /** The caller stops waiting for an attempt. */
  ended(attempt: Attempt, result: Result): void;
  /** A thread starts on a call. */
  started(at: NodeId, call: Incoming): void;
  /** A call has had its work time. */
  worked(at: NodeId, call: Incoming): void;
}

export let probe: Probe | null = null;

/** Runs `body` with a probe attached. `body` must be synchronous, so that no other run steps in the meantime. */
export function withProbe<T>(attached: Probe, body: () => T): T {
  probe = attached;
  try {
    return body();
  } finally {
    probe = null;
  }
}

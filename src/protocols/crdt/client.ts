/**
 * A client that uses only its own replica. It sends each request once, because a retry at another replica would be a
 * second update. After a timeout, the outcome is unknown.
 */
import { defineClient, type ClientConfig, type Micros, type NodeId } from "#sdk";
import { randomOperation, type Schema } from "./objects.ts";
import { OBJECT } from "./state.ts";
import { REPLICA } from "./selectors.ts";

export interface CrdtClientConfig extends ClientConfig {
  readonly schema: Schema;
  /** The client's replica. */
  readonly home: NodeId;
  /** The objects that the workload uses if the `object` parameter doesn't select one. */
  readonly keys: readonly string[];
  /** The fraction of automatic requests that are reads, from 0 to 1. */
  readonly reads: number;
}

/** Completes a client's configuration. Times are simulated µs on its clock. */
export function clientConfig({
  timeout,
  ...rest
}: Pick<CrdtClientConfig, "schema" | "home" | "keys" | "reads" | "thinkLow" | "thinkHigh"> & {
  readonly timeout: Micros;
}): CrdtClientConfig {
  // An attempt outlasts the timeout, so the client never retries.
  return { ...rest, servers: REPLICA, timeout, attempt: 2 * timeout, retry: timeout };
}

/** A client of one replica. The node's `config` must be a {@link CrdtClientConfig}. */
export const crdtClient = defineClient<CrdtClientConfig, object>({
  initialState: () => ({}),
  servers: ({ home }) => [home],
  nextOperation({ config: { schema, keys, reads }, parameters }, random) {
    const chosen = parameters[OBJECT];
    return randomOperation(schema, chosen === undefined ? keys : [chosen], reads, random);
  },
});

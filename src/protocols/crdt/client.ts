/**
 * Somebody who uses the replica at hand, and no other. A request is sent once: repeated, an increment would be two, and at another replica
 * anything would. When nobody answers in time, it may have been done or not.
 */
import { defineClient, type ClientConfig, type Micros, type NodeId } from "#sdk";
import { randomOperation, type Schema } from "./objects.ts";
import { OBJECT } from "./state.ts";
import { REPLICA } from "./selectors.ts";

export interface CrdtClientConfig extends ClientConfig {
  readonly schema: Schema;
  /** The replica at hand. */
  readonly home: NodeId;
  /** The objects that its workload is about, where the knob `object` chooses none. */
  readonly keys: readonly string[];
  /** Share of reads in the workload, 0 to 1. */
  readonly reads: number;
}

/** What a client is to be told: its replica, its objects, and its times in local µs. */
export function clientConfig({
  timeout,
  ...rest
}: Pick<CrdtClientConfig, "schema" | "home" | "keys" | "reads" | "thinkLow" | "thinkHigh"> & {
  readonly timeout: Micros;
}): CrdtClientConfig {
  // An attempt that lasts longer than patience is the only one; replicas never send elsewhere.
  return { ...rest, servers: REPLICA, timeout, attempt: 2 * timeout, retry: timeout };
}

/** A client of replicas. `config` of its node is {@link CrdtClientConfig}. */
export const crdtClient = defineClient<CrdtClientConfig, object>({
  initialState: () => ({}),
  servers: ({ home }) => [home],
  nextOperation({ config: { schema, keys, reads }, parameters }, random) {
    const chosen = parameters[OBJECT];
    return randomOperation(schema, chosen === undefined ? keys : [chosen], reads, random);
  },
});

/** A client of the primary. */
import { defineClient, nextDataOperation, type ClientConfig, type DataWorkload } from "#sdk";

export interface FailoverClientConfig extends ClientConfig {
  readonly workload: DataWorkload;
}

/** A client. `config` of its node is {@link FailoverClientConfig}. */
export const failoverClient = defineClient<FailoverClientConfig, Record<never, never>>({
  initialState: () => ({}),
  nextOperation: ({ config: { workload }, op, id }, random) =>
    nextDataOperation(workload, random, op + 1, id),
});

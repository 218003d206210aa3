/** A client of the primary. */
import {
  defineClient,
  nextDataOperation,
  withPlace,
  type ClientConfig,
  type DataWorkload,
} from "#sdk";

export interface FailoverClientConfig extends ClientConfig {
  readonly workload: DataWorkload;
}

/** A client. Its node's `config` is a {@link FailoverClientConfig}. */
export const failoverClient = defineClient<FailoverClientConfig, Record<never, never>>({
  initialState: () => ({}),
  // Each write is a vacation photo from a different place.
  nextOperation: ({ config: { workload }, op, id }, random) =>
    withPlace(nextDataOperation(workload, random, op + 1, id), op + 1, id),
});

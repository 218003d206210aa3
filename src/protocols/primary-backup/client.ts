/** A client that sends reads and writes to the primary, and manual failover requests to the operator. */
import {
  dataOperations,
  defineClient,
  nextDataOperation,
  withPlace,
  type ClientConfig,
  type DataWorkload,
  type OperationSpec,
} from "#sdk";

export interface CallerConfig extends ClientConfig {
  readonly workload: DataWorkload;
}

interface ClientState {
  /** The node that handles failover requests. */
  readonly operator: string;
}

/** A client. Its node's `config` is a {@link CallerConfig}. */
export const caller = defineClient<CallerConfig, ClientState>({
  initialState: ({ members }) => ({ operator: members["operator"]?.[0] ?? "" }),
  // Each write is a vacation photo from a different place.
  nextOperation: ({ config: { workload }, op, id }, random) =>
    withPlace(nextDataOperation(workload, random, op + 1, id), op + 1, id),
  // After a failover request, the client goes back to a server, which can redirect it to the primary.
  firstTarget: ({ operator, servers, target }, { f }) =>
    f === "failover" ? operator : target === operator ? (servers[0] ?? target) : target,
  selectableServers: (f, members) => members[f === "failover" ? "operator" : "server"] ?? [],
});

/** The operations that the user can give a client. */
export const replicationOperations: readonly OperationSpec[] = [
  ...dataOperations,
  { f: "failover", label: "request a failover", arguments: [] },
];

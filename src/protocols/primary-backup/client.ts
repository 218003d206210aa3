/** A client of a primary and its backups: reads and writes at the primary, and calls the operator when a hand has it ask for a failover. */
import {
  dataOperations,
  defineClient,
  nextDataOperation,
  type ClientConfig,
  type DataWorkload,
  type OperationSpec,
} from "#sdk";

export interface CallerConfig extends ClientConfig {
  readonly workload: DataWorkload;
}

interface ClientState {
  /** Whom to call for a failover. */
  readonly operator: string;
}

/** A client. `config` of its node is {@link CallerConfig}. */
export const caller = defineClient<CallerConfig, ClientState>({
  initialState: ({ members }) => ({ operator: members["operator"]?.[0] ?? "" }),
  nextOperation: ({ config: { workload }, op, id }, random) =>
    nextDataOperation(workload, random, op + 1, id),
  // A client that has called the operator last asks a server again, which knows who is primary.
  firstTarget: ({ operator, servers, target }, { f }) =>
    f === "failover" ? operator : target === operator ? (servers[0] ?? target) : target,
  selectableServers: (f, members) => members[f === "failover" ? "operator" : "server"] ?? [],
});

/** What clients may be asked to do by hand. */
export const replicationOperations: readonly OperationSpec[] = [
  ...dataOperations,
  { f: "failover", label: "call the operator: fail over", arguments: [] },
];

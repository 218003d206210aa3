/** What every lesson on Raft shares: its nodes' looks, the names of its timers, what clients may be asked by hand. */
import {
  clientRenderer,
  clientTimers,
  DEFAULT_FAULTS,
  type NodeRenderer,
  type OperationSpec,
} from "#sdk";
import { serverRenderer, viewMessage } from "./view.ts";

export const raftTimers: readonly string[] = [
  "electionTimeout",
  "heartbeatInterval",
  "quorumCheck",
  "retryInterval",
  ...clientTimers,
];

/** What five servers of a Raft cluster must bear: two of them down, anything lost or doubled, clocks that are nearly right. */
export const raftFaults = { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 };

export const raftRenderers: Readonly<Record<string, NodeRenderer>> = {
  server: serverRenderer,
  client: clientRenderer(viewMessage),
};

/** What an administrator may be asked by hand. Several servers are written `n1+n4`. */
export const membershipOperations: readonly OperationSpec[] = [
  { f: "add", label: "add a server", arguments: ["value"] },
  { f: "remove", label: "remove a server", arguments: ["value"] },
  { f: "members", label: "set the members", arguments: ["value"] },
];

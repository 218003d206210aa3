/** Assembles the nodes of a consistent hashing cluster for lessons and tests. */
import { dataOperations, nodeGroup, type Micros, type NodeSpec, type OperationSpec } from "#sdk";
import { hashClient, type ClientConfig } from "./client.ts";
import { MEMBERSHIP, membershipNode, type MembershipConfig } from "./membership.ts";
import { hashNode } from "./node.ts";
import { NODE, UNLOADED, type NodeConfig } from "./state.ts";
import type { ServiceConfig } from "./membership-view.ts";

/** A cluster's size and timing. Times are in local µs. */
export interface HashingService {
  /** The numbers of initial members and of spare nodes. */
  readonly members: number;
  readonly spares: number;
  readonly keys: number;
  /** How long a storage node or the membership service waits before resending. */
  readonly resend: Micros;
  /** The range of the time between automatic joins and leaves. */
  readonly churn: readonly [low: Micros, high: Micros];
  readonly client: Pick<ClientConfig, "thinkLow" | "thinkHigh" | "attempt" | "retry" | "timeout">;
}

export const MEMBERSHIP_ID = "m1";

/** Creates the membership service `m1`, the storage nodes `s1`, `s2`, … (spares last), and the clients `c1` and `c2`. */
export function hashingNodes({
  members,
  spares,
  keys,
  resend,
  churn: [churnLow, churnHigh],
  client,
}: HashingService): NodeSpec[] {
  const ids = Array.from({ length: members + spares }, (_, i) => `s${i + 1}`);
  const service: ServiceConfig = { members: ids.slice(0, members), keys };
  const node: NodeConfig = { ...service, membership: MEMBERSHIP_ID, resend };
  const membership: MembershipConfig = { ...service, announce: resend, churnLow, churnHigh };
  const config: ClientConfig = { ...service, ...client, membership: MEMBERSHIP_ID };
  return [
    { id: MEMBERSHIP_ID, kind: MEMBERSHIP, behavior: membershipNode, config: membership },
    ...nodeGroup(ids, { kind: NODE, behavior: hashNode, config: node, disk: UNLOADED }),
    ...nodeGroup(["c1", "c2"], { kind: "client", behavior: hashClient, config }),
  ];
}

export const hashingOperations: readonly OperationSpec[] = [
  ...dataOperations,
  { f: "join", label: "add a server", arguments: ["value"], nodeKind: NODE },
  { f: "leave", label: "remove a server", arguments: ["value"], nodeKind: NODE },
];

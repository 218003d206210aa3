/** A service of consistent hashing as lessons and tests put it together. */
import { dataOperations, nodeGroup, type Micros, type NodeSpec, type OperationSpec } from "#sdk";
import { hashClient, type ClientConfig } from "./client.ts";
import { MEMBERSHIP, membershipNode, type MembershipConfig } from "./membership.ts";
import { hashNode } from "./node.ts";
import { NODE, UNLOADED, type NodeConfig } from "./node-state.ts";
import type { ServiceConfig } from "./views.ts";

/** Times in local µs. */
export interface HashingService {
  /** How many nodes belong at the start, and how many stand by. */
  readonly members: number;
  readonly spares: number;
  readonly keys: number;
  /** How long one waits before it sends or asks again: a node, a client, the membership service. */
  readonly resend: Micros;
  /** How long everything stays as it is before somebody comes or goes unasked. */
  readonly churn: readonly [low: Micros, high: Micros];
  readonly client: Pick<ClientConfig, "thinkLow" | "thinkHigh" | "attempt" | "retry" | "timeout">;
}

export const MEMBERSHIP_ID = "m1";

/** The nodes `s1`, `s2`, …, the last of which stand by, the membership service `m1` and the clients `c1` and `c2`. */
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
  { f: "join", label: "a node joins", arguments: ["value"] },
  { f: "leave", label: "a node leaves", arguments: ["value"] },
];

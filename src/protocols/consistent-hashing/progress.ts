/** When a client must be served. It needs its key’s owner and, while the key is moving, the nodes that move it. */
import {
  clientsServed,
  groupFault,
  MILLISECOND,
  nodeSelectors,
  SECOND,
  wipeFault,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { targetNode, type ClientContext } from "./client.ts";
import { awaitedFrom, NODE, type NodeContext } from "./state.ts";
import { MEMBERSHIP_ID } from "./cluster.ts";
import { changeIn, nodesIn, unsettledIn } from "./selectors.ts";
import { affectedNodes } from "./membership-view.ts";

const clients = nodeSelectors<ClientContext>("client");
const nodes = nodeSelectors<NodeContext>(NODE);

/** With these delays, a handoff and the requests that wait for it fit into the client’s timeout. */
const LIMITS = { maxDelay: 700 * MILLISECOND };

/** Describes the fault that blocks a client’s latest operation. */
function blockedBy(world: World, id: NodeId): string | null {
  const [client, change] = [clients.getContext(world.node(id)), changeIn(world)];
  if (!client || !change) return "the service hasn’t started";
  const link = (...group: NodeId[]) => groupFault(world, group, LIMITS);
  // A membership service without its disk reuses epochs, so nobody can tell which view is the newest.
  const forgotten = wipeFault(world, [MEMBERSHIP_ID]);
  if (forgotten !== null) return forgotten;

  const operation = client.operation ?? { f: "read", key: "k1" };
  if (operation.key === undefined) {
    const subject = nodesIn(world).find(({ spec }) => spec.id === operation.value)?.spec.id ?? [];
    const involved = [...new Set([...affectedNodes(change), subject].flat())];
    return (
      link(id, MEMBERSHIP_ID) ?? link(MEMBERSHIP_ID, ...involved) ?? wipeFault(world, involved)
    );
  }

  const owner = targetNode({ ...client, change }, operation);
  const asked = targetNode(client, operation);
  const fault = link(id, owner) ?? link(id, asked);
  if (fault !== null) return fault;
  for (const node of [asked, owner]) {
    const { epoch } = nodes.getContext(world.node(node))!.change.now;
    if (epoch === change.now.epoch) continue;
    const unaware =
      wipeFault(world, [node]) ??
      (unsettledIn(world).includes(node) ? link(MEMBERSHIP_ID, node) : null);
    if (unaware !== null) return unaware;
  }
  const source = awaitedFrom(nodes.getContext(world.node(owner))!, operation.key);
  return source === null ? null : link(source, owner);
}

/** Creates the progress check for clients that give up after `timeout` simulated µs. */
export const progress = (timeout: Micros) =>
  clientsServed({
    within: timeout + SECOND,
    blockedBy,
    // The membership service’s refusal of a join or a leave is an answer.
    served: ({ outcome, operation }) =>
      outcome === "ok" || (outcome === "fail" && operation.key === undefined),
  });

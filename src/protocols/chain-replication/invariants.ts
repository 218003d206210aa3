/** The chain's guarantees, which must hold through failures and repairs. */
import {
  assuming,
  defineChecks,
  disksSurvive,
  driftWithin,
  linearizable,
  nodeSelectors,
  DEFAULT_FAULTS,
  violated,
  clientsServed,
  groupFault,
  linkFault,
  MILLISECOND,
  nodeFault,
  numberOf,
  type NodeId,
  type World,
} from "#sdk";
import { invariantInfo, diverged, type logEvents } from "./text.ts";
import { clientConfig } from "./client.ts";
import type { Master } from "./master.ts";
import { MASTER, SERVER, SILENCE } from "./messages.ts";
import { commit, EMPTY, lastSeq } from "./replica.ts";
import type { Server } from "./server.ts";

export const servers = nodeSelectors<Server>(SERVER);
const masters = nodeSelectors<Master>(MASTER);

/** Returns the master's current chain. */
export const chainIn = (world: World) =>
  masters.contextOrDisk(world.node(MASTER)).chain ?? servers.names(world);

function replicaOf(world: World, id: NodeId | undefined) {
  const { complete, replica = EMPTY } = id ? servers.contextOrDisk(world.node(id)) : {};
  return complete ? replica : null;
}

/** Servers keep no history, so this checks that a server's values match its predecessor's as of the same update. */
const updatePropagation = defineChecks<typeof logEvents>().defineInvariant<null>({
  ...invariantInfo,
  assumes: [disksSurvive],
  start: () => null,
  on: {
    log: {
      stored(_, __, { id, node }, world) {
        const chain = chainIn(world);
        const before = chain[chain.indexOf(node) - 1];
        const [own, theirs] = [replicaOf(world, node), replicaOf(world, before)];
        if (!own || !theirs) return null;
        const seq = lastSeq(own);
        const [has, expected] = [commit(own).values, commit(theirs, seq).values];
        const key = Object.keys({ ...has, ...expected }).find(
          (name) => has[name] !== expected[name],
        );
        if (key === undefined) return null;
        const text = diverged(node, before!, seq, key, has[key], expected[key]);
        return violated({ ...text, nodes: [before!, node], events: [id] });
      },
    },
  },
});

/** A lease has to outlast the heartbeat interval and a round trip, and a client's attempt has to outlast a dirty read. */
export const LIMITS = { maxDelay: 450 * MILLISECOND };

/** Returns whether some server follows a chain that the master doesn't remember deciding. */
function hasMasterForgotten(world: World): boolean {
  const { epoch = 1 } = masters.contextOrDisk(world.node(MASTER));
  const chain = chainIn(world).join();
  return servers.all(world).some((node) => {
    const known = servers.contextOrDisk(node);
    return (known.epoch ?? 0) > epoch || (known.epoch === epoch && known.chain?.join() !== chain);
  });
}

/**
 * The master removes the servers that it can't hear, however many there are. It can't see any other fault, so the rest
 * of the chain has to be healthy, and the client has to reach both ends.
 */
function blockedBy(world: World, client: NodeId): string | null {
  const masterFault = nodeFault(world, MASTER);
  if (masterFault !== null) return masterFault;
  if (hasMasterForgotten(world)) return "the master has lost its disk, and the chain with it";
  const master = world.node(MASTER).index;
  const heard = chainIn(world).filter((id) => {
    const { status, index } = world.node(id);
    return status === "up" && !world.network.link(index, master)!.cut;
  });
  if (!heard.some((id) => replicaOf(world, id)))
    return "the master can’t hear from any server that has the data";
  for (const [i, id] of heard.entries()) {
    const fault = groupFault(world, [id, MASTER, ...heard.slice(i + 1, i + 2)], LIMITS);
    if (fault !== null) return fault;
  }
  return (
    linkFault(world, client, heard[0]!, LIMITS) ?? linkFault(world, client, heard.at(-1)!, LIMITS)
  );
}

export const monitors = [
  assuming(
    // Linearizability is guaranteed from the start, so the check never needs the current values.
    linearizable({ invariant: () => "chain", present: () => new Map() }),
    disksSurvive,
    driftWithin(DEFAULT_FAULTS.drift),
  ),
  updatePropagation,
  clientsServed({
    // The master has to notice the fault, and then the client may have to try every server.
    within: ({ parameters }) =>
      SILENCE + clientConfig.timeout + numberOf(parameters["replicas"]) * clientConfig.attempt,
    blockedBy,
  }),
];

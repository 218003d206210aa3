/** What must hold, however the chain breaks and mends. */
import {
  assuming,
  defineChecks,
  disksSurvive,
  driftWithin,
  linearizable,
  nodeSelectors,
  DEFAULT_FAULTS,
  violated,
  type NodeId,
  type World,
} from "#sdk";
import { invariantInfo, diverged, type logEvents } from "./text.ts";
import type { Master } from "./master.ts";
import { MASTER, SERVER } from "./messages.ts";
import { commit, EMPTY, lastSeq } from "./replica.ts";
import type { Server } from "./server.ts";

export const servers = nodeSelectors<Server>(SERVER);
const masters = nodeSelectors<Master>(MASTER);

/** The chain as the master has decided it. */
export const chainIn = (world: World) =>
  masters.contextOrDisk(world.node(MASTER)).chain ?? servers.names(world);

function replicaOf(world: World, id: NodeId | undefined) {
  const { complete, replica = EMPTY } = id ? servers.contextOrDisk(world.node(id)) : {};
  return complete ? replica : null;
}

/** Histories are not kept, so values are compared: a server's must be what its predecessor's were after the same update. */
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
        const [has, due] = [commit(own).values, commit(theirs, seq).values];
        const key = Object.keys({ ...has, ...due }).find((name) => has[name] !== due[name]);
        if (key === undefined) return null;
        const text = diverged(node, before!, seq, key, has[key], due[key]);
        return violated({ ...text, nodes: [before!, node], events: [id] });
      },
    },
  },
});

export const monitors = [
  assuming(
    // Promised from the start, so it never has to ask what is present.
    linearizable({ invariant: () => "chain", present: () => new Map() }),
    disksSurvive,
    driftWithin(DEFAULT_FAULTS.drift),
  ),
  updatePropagation,
];

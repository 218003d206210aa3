/** The fault model of fenced failover: when the primary, or a new one, has to serve a client. */
import {
  linkFault,
  majority,
  MILLISECOND,
  nodeFault,
  nodeSelectors,
  ruleOn,
  type NodeId,
  type World,
} from "#sdk";
import { actingPrimaries, DISK, SERVER } from "./selectors.ts";
import { MAJORITY } from "./state.ts";

/** With longer delays, a vote or a claim of the disk can time out before its answer arrives. */
const LIMITS = { maxDelay: 230 * MILLISECOND };

const serversIn = nodeSelectors(SERVER).names;
const diskIn = (world: World): NodeId => nodeSelectors(DISK).one(world).spec.id;

function isCut(world: World, from: NodeId, to: NodeId): boolean {
  return world.network.link(world.node(from).index, world.node(to).index)!.cut;
}

/** Returns how many votes a takeover needs. */
function quorumIn(world: World): number {
  return ruleOn(world.settings, MAJORITY) ? majority(serversIn(world).length) : 1;
}

/** Returns whether one of these servers can reach both the disk and enough of the others to take over. */
function canElect(world: World, voters: readonly NodeId[]): boolean {
  const healthy = voters.filter((id) => nodeFault(world, id) === null);
  const reaches = (a: NodeId, b: NodeId) => a === b || linkFault(world, a, b, LIMITS) === null;
  return healthy.some(
    (id) =>
      reaches(id, diskIn(world)) &&
      healthy.filter((other) => reaches(id, other)).length >= quorumIn(world),
  );
}

/**
 * Describes the fault that keeps a client from being served, or returns null. Standbys don't take over while they hear
 * heartbeats, so a primary that is slow or cut off from the client stays in place.
 */
export function progressFault(world: World, client: NodeId): string | null {
  const disk = diskIn(world);
  const diskFault = nodeFault(world, disk);
  if (diskFault !== null) return diskFault;
  const servers = serversIn(world);
  const primary = actingPrimaries(world).find(({ id }) => world.node(id).status === "up")?.id;
  if (primary !== undefined) {
    const clientFault = nodeFault(world, primary) ?? linkFault(world, client, primary, LIMITS);
    const fault = clientFault ?? linkFault(world, primary, disk, LIMITS);
    if (fault === null) return null;
    // A primary resigns if the disk doesn't answer a client's request.
    const resigns =
      clientFault === null && (isCut(world, primary, disk) || isCut(world, disk, primary));
    if (!resigns) {
      const deaf = servers.filter((id) => id !== primary && isCut(world, primary, id));
      return canElect(world, deaf) ? null : `${primary} remains the primary while ${fault}`;
    }
  }
  return canElect(world, servers)
    ? null
    : `no healthy server can reach the disk and get ${quorumIn(world)} of the ${servers.length} votes`;
}

/** What goes wrong around the present primary, as lines of script. */
import { afterMs, ifFound, nodeSelectors, type NodeId, type World } from "#sdk";
import { believers, SERVER } from "../../protocols/fenced-failover/selectors.ts";

export const serversIn = nodeSelectors(SERVER).names;

/** The primary of the newest epoch; null while nobody believes to be one. */
export function primaryIn(world: World): NodeId | null {
  return believers(world)[0]?.id ?? null;
}

/** A client's write of a value that nobody has written yet, unless it waits for an answer. */
function writeBy(world: World, client: NodeId, key: string): readonly string[] {
  return world.node(client).calls.length === 0
    ? [`client ${client} write ${key} ${key}${world.counters.calls + 1}`]
    : [];
}

/** The primary and c1 lose the other servers and c2. All of them reach the disk. */
export const cutOff = ifFound(primaryIn, (primary, world) => {
  const others = serversIn(world).filter((id) => id !== primary);
  return [`partition ${primary} c1 | ${others.join(" ")} c2`];
});

/** No server hears another; the clients stay with one standby each. All servers reach the disk. */
export function isolateAll(world: World): readonly string[] {
  const primary = primaryIn(world) ?? "n1";
  const standbys = serversIn(world).filter((id) => id !== primary);
  const sides = standbys.map((id) => [id]);
  for (const [i, client] of ["c1", "c2"].entries()) sides[i % sides.length]!.push(client);
  return [`partition ${primary} | ${sides.map((side) => side.join(" ")).join(" | ")}`];
}

/** The primary stands still for four seconds; c1 has asked it for something by then. */
export const pausePrimary = ifFound(primaryIn, (primary, world) => [
  `pause ${primary}`,
  ...writeBy(world, "c1", "x"),
  afterMs(world, 4_000, `resume ${primary}`),
]);

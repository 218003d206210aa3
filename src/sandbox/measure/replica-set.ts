/** Finds out whether a leaderless store still has a write. */
import type { Message, NodeId, World } from "#sdk";
import type { Version } from "../../protocols/dynamo/messages.ts";
import type { ConfirmedWrite } from "../stores/operations.ts";
import type { QuorumDrive } from "../stores/quorum-drive.ts";

/** Returns whether any member's disk has a write or a newer version, as a copy or a hint. Crashed members count. */
export function isOnDisk(write: ConfirmedWrite, members: readonly NodeId[], world: World): boolean {
  return members.some((id) =>
    (world.node(id).disk["data"] as QuorumDrive | undefined)?.holds(write),
  );
}

/** Returns the newest version of each key that is on its way to a member, or is waiting for a paused one. */
export function versionsInFlight(
  members: readonly NodeId[],
  world: World,
): ReadonlyMap<string, number> {
  const nodes = members.map((id) => world.node(id));
  const newest = new Map<string, number>();
  for (const entry of [...world.packets.values(), ...nodes.flatMap(({ backlog }) => backlog)]) {
    if (entry.type !== "packet" || !nodes.some(({ index }) => index === entry.to)) continue;
    const { key, version } = entry.message as Message & { key: string; version?: Version | null };
    if (version) newest.set(key, Math.max(newest.get(key) ?? 0, version.tag.counter));
  }
  return newest;
}

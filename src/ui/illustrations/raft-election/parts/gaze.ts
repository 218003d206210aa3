/** Who each server is looking at. */
import type { Server } from "../../../../lessons/raft-election/pictures.ts";

/** Returns the leader of the server's term or, without exactly one, the server that it voted for. */
export function watchedBy({ id, role, term, vote }: Server, servers: readonly Server[]): string {
  if (role !== "follower") return id;
  const leaders = servers.filter((one) => one.role === "leader" && one.term === term);
  return leaders.length === 1 ? leaders[0]!.id : (vote ?? id);
}

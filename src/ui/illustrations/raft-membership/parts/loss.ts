/** This helper tells the story of a booking that the cluster has lost or can't commit. */
import type { Assembly } from "../../../../lessons/raft-membership/illustrations.ts";

/** Returns the facts with clients who stop smiling once someone has been misled or has long been waiting for too many crashed voters. */
export function withRegret(facts: Assembly): Assembly {
  const { clients, councils, members } = facts;
  const down = members.filter(({ role }) => role === "down");
  const isDoomed = councils.some(
    ({ voters }) => 2 * down.filter(({ id }) => voters.includes(id)).length >= voters.length,
  );
  const isRuined = clients.some(
    ({ state, isStuck }) => state === "misled" || (isDoomed && (isStuck || state === "failed")),
  );
  if (!isRuined) return facts;
  return {
    ...facts,
    clients: clients.map((client) => {
      if (client.state === "waiting") return { ...client, state: "failed" };
      return client.id === "a1" ? { ...client, says: "Uh-oh.", state: "failed" } : client;
    }),
  };
}

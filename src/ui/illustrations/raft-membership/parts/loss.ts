/** This helper tells the story of a booking that the cluster has lost or can't commit. */
import type { Assembly } from "../../../../lessons/raft-membership/illustrations.ts";
import { expressionOf } from "./reactions.ts";

/** Returns the facts with clients who stop smiling once someone has been misled or has long been waiting for too many crashed voters. */
export function withRegret(facts: Assembly, isChallenge = false): Assembly {
  const { clients, councils, members } = facts;
  // A round stops as soon as two leaders have majorities, which is before any client is misled.
  const isSplit = isChallenge && members.some((one) => expressionOf(one, facts) === "angry");
  const down = members.filter(({ role }) => role === "down");
  const isDoomed = councils.some(
    ({ voters }) => 2 * down.filter(({ id }) => voters.includes(id)).length >= voters.length,
  );
  const isRuined = clients.some(
    ({ state, isStuck }) => state === "misled" || (isDoomed && (isStuck || state === "failed")),
  );
  if (!isRuined && !isSplit) return facts;
  return {
    ...facts,
    clients: clients.map((client) => {
      if (client.state === "waiting") return { ...client, state: "failed" };
      return isSplit || client.id === "a1"
        ? { ...client, says: "Uh-oh.", state: "failed" }
        : client;
    }),
  };
}

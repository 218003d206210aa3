/** This helper tells the story of a booking that the cluster has lost or can't commit. */
import type { Assembly } from "../../../../lessons/raft-membership/illustrations.ts";
import { expressionOf, isDoomed } from "./reactions.ts";

/** Returns the facts with clients who stop smiling once someone has been misled or has long been waiting for too many crashed voters. */
export function withRegret(facts: Assembly, isChallenge = false): Assembly {
  const { clients, councils, members } = facts;
  const isSplit = members.some((one) => expressionOf(one, facts) === "angry");
  const isStalled = councils.some((council) => isDoomed(council, facts));
  const isRuined = clients.some(
    ({ state, isStuck }) => state === "misled" || (isStalled && (isStuck || state === "failed")),
  );
  if (!isRuined && !isSplit) return facts;
  // The clients can't know about a split, so they only stop celebrating.
  // A round of the final challenge ends at the split, so there they react to it.
  if (!isRuined && !isChallenge)
    return {
      ...facts,
      clients: clients.map((client) =>
        client.state === "served"
          ? { ...client, says: client.id === "a1" ? "What’s next?" : null, state: "idle" }
          : client,
      ),
    };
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

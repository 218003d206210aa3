/** These helpers tell the story of a booking that the cluster has lost or can't commit. */
import type { Assembly } from "../../../../lessons/raft-membership/illustrations.ts";

/** Returns the confirmed city, if a client flew somewhere else and a server's last booking says the same. */
export function cityLostBy(id: string, { clients, members, show }: Assembly): string | null {
  const city = members.find((member) => member.id === id)?.write?.text;
  return clients.some(({ state, flewTo }) => state === "misled" && flewTo === city) ? show : null;
}

/** Returns the clients, who stop smiling once someone has been misled or is waiting for too many crashed voters. */
export function withRegret({ clients, councils, members }: Assembly): Assembly["clients"] {
  const down = members.filter(({ role }) => role === "down");
  const isStuck = councils.some(
    ({ voters }) => 2 * down.filter(({ id }) => voters.includes(id)).length >= voters.length,
  );
  const isRuined = clients.some(
    ({ state }) => state === "misled" || (isStuck && (state === "waiting" || state === "failed")),
  );
  if (!isRuined) return clients;
  return clients.map((client) => {
    if (client.state === "waiting") return { ...client, state: "failed" };
    return client.id === "a1" ? { ...client, says: "Uh-oh.", state: "failed" } : client;
  });
}

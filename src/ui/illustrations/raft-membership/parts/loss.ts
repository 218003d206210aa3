/** These helpers tell the story of a confirmed booking that the cluster has lost. */
import type { Assembly } from "../../../../lessons/raft-membership/illustrations.ts";

/** Returns the confirmed city, if a client flew somewhere else and a server's last booking says the same. */
export function cityLostBy(id: string, { clients, members, show }: Assembly): string | null {
  const city = members.find((member) => member.id === id)?.write?.text;
  return clients.some(({ state, flewTo }) => state === "misled" && flewTo === city) ? show : null;
}

/** Returns the clients, with an administrator who stops celebrating once someone has been misled. */
export function withRegret(clients: Assembly["clients"]): Assembly["clients"] {
  if (clients.every(({ state }) => state !== "misled")) return clients;
  return clients.map((client) =>
    client.says === "Done!" ? { ...client, says: "Uh-oh.", state: "failed" } : client,
  );
}

import type { Kitchen } from "../../../../protocols/consistent-hashing/kitchen.ts";

/** Returns whether a server's shelf matters to the learner. One who plays a server needs only that server and its heirs. */
export function concerns(id: string, facts: Kitchen, you: string | null | undefined): boolean {
  if (id === you || facts.servers.every((server) => server.id !== you)) return true;
  return facts.keys.some((key) => key.node === id && facts.formerOwners[key.id] === you);
}

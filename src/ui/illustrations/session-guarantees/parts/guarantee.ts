import type { Street, Visit } from "../../../../protocols/session-guarantees/illustrations.ts";

/** Names the guarantee that makes a request need a write, given the client that made the write. */
export function guaranteeFor(
  { client, f }: Pick<Visit, "client" | "f">,
  author: string | undefined,
  active: Street["guarantees"],
): string {
  const isOwn = author === client;
  if (f === "read")
    return isOwn && active.includes("read-your-writes") ? "Read your writes" : "Monotonic reads";
  return isOwn && active.includes("monotonic-writes") ? "Monotonic writes" : "Writes follow reads";
}

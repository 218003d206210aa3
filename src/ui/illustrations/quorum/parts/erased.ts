/** Finds the acknowledged write that a replica has thrown away. */
import type { Copy, Store } from "../../../../protocols/dynamo/pictures.ts";

/** Returns Alice's address if this replica stored it for a successful write and has since replaced it. */
export function erasedAt(
  { id, city, isStandIn }: Copy,
  { rounds, home, lab }: Pick<Store, "rounds" | "home" | "lab">,
): string | undefined {
  if (lab || isStandIn || city === null || city === home) return undefined;
  const write = rounds.find((one) => one.isWrite && one.stage === "done" && one.city === home);
  return write && id in write.heard && !write.kept?.[id] ? home : undefined;
}

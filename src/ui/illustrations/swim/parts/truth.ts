import type { Player } from "../../../../protocols/swim/table.ts";

/** Checks a list's entry for a player. A suspicion is only a guess, and a player who rejoined has two identities. */
export function truthOf(
  belief: "alive" | "suspect" | "confirm",
  { status, rejoins }: Pick<Player, "status" | "rejoins">,
): "correct" | "wrong" | null {
  if (belief === "suspect" || rejoins > 0) return null;
  return (belief === "confirm") === (status === "crashed") ? "correct" : "wrong";
}

/** Finds what the street has to say about a crash while the coordinator is running. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";

export type Remark =
  /** The party is booked, but a shop that promised is down. */
  | { readonly kind: "closed"; readonly shop: number }
  /** A restarted shop has found its yes vote, but no decision. */
  | { readonly kind: "doubt"; readonly shop: number }
  /** A restarted coordinator has released every shop. */
  | { readonly kind: "relief" };

export function remarkOf({ shops, log, crashed = [] }: Street): Remark | null {
  const doubter = shops.findIndex(
    ({ id, state, isDown }) => state === "in doubt" && !isDown && crashed.includes(id),
  );
  if (doubter >= 0) return { kind: "doubt", shop: doubter };
  const closed = shops.findIndex(({ isDown, lock }) => isDown && lock !== null);
  if (closed >= 0 && log.includes("commit")) return { kind: "closed", shop: closed };
  const areReleased = shops.every(({ state, isDown }) => state === "aborted" && !isDown);
  return crashed.includes("tm") && areReleased ? { kind: "relief" } : null;
}

/** Seats a few diners so that they stand for all of the menus. */
import type { Diners } from "../../../../protocols/agents/restaurant.ts";

export const SEATS = 10;

/** Returns each diner's outcome, with the wrong menus first. Even one wrong menu gets a seat, so it can't round away. */
export function seatsOf({ right, wrong, failed }: Omit<Diners, "menu">) {
  const total = right + wrong + failed;
  if (total === 0) return [];
  const sad = Math.max(Math.sign(wrong), Math.round((SEATS * wrong) / total));
  const unserved = sad + Math.round((SEATS * failed) / total);
  return Array.from({ length: SEATS }, (_, i) =>
    i < sad ? "wrong" : i < unserved ? "failed" : "right",
  );
}

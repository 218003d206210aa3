/** Works out who sits where when a crash loses or replays one entry of a history. */
import type { Seat } from "../../../../protocols/zab/box-office.ts";

export const BUYERS = ["c1", "c2"];
const SEATS = 3;

export type Kind = "results" | "requests";

export interface Fault {
  /** The entry's index, which is also its buyer's. */
  readonly entry: number;
  readonly action: "lose" | "replay";
}

export function timesApplied(entry: number, fault: Fault | null): number {
  if (fault?.entry !== entry) return 1;
  return fault.action === "lose" ? 0 : 2;
}

/** Applies the history. A result names its seat, and a request takes the next one. */
export function seatsAfter(kind: Kind, fault: Fault | null): Seat[] {
  const owners = new Map<number, string>();
  BUYERS.forEach((buyer, entry) => {
    for (let i = 0; i < timesApplied(entry, fault); i++)
      owners.set(kind === "results" ? entry : owners.size, buyer);
  });
  const last = Math.max(...owners.keys());
  return Array.from({ length: SEATS }, (_, seat) => {
    const owner = owners.get(seat);
    return { owners: owner ? [owner] : [], isSkipped: !owner && seat < last };
  });
}

export function damageTo(seats: readonly Seat[]): "skipped" | "extra" | null {
  if (seats.some(({ isSkipped }) => isSkipped)) return "skipped";
  const owners = seats.flatMap((seat) => seat.owners);
  return new Set(owners).size < owners.length ? "extra" : null;
}

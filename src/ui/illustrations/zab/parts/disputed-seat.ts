import type { Booth } from "../../../../protocols/zab/box-office.ts";

type History = Pick<Booth, "state" | "sales">;

const heldBy = ({ state, sales }: History) =>
  state === "down" ? [] : sales.filter((sale) => ["stored", "applied"].includes(sale.state));

/** Returns the first seat that two running servers give to different customers. */
export const disputedSeat = (a: History, b: History): number | undefined =>
  heldBy(a).find(({ seat, buyer }) =>
    heldBy(b).some((other) => other.seat === seat && other.buyer !== buyer),
  )?.seat;

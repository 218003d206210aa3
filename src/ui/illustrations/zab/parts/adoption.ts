/** The rules of the puzzle in which a new leader picks the history to adopt. */
import type { Sale, Seat } from "../../../../protocols/zab/box-office.ts";

interface History {
  readonly id: string;
  /** The epoch of the leader that the history came from. */
  readonly epoch: number;
  /** The zxid and the buyer of each sale, starting with seat 1. */
  readonly sales: readonly Pick<Sale, "zxid" | "buyer">[];
}

export interface Takeover {
  readonly histories: readonly History[];
  /** The old leader, whose history the new leader can't see. All of its sales are committed. */
  readonly crashed: string;
}

const alice = (zxid: string) => ({ zxid, buyer: "c1" });
const bob = (zxid: string) => ({ zxid, buyer: "c2" });

export const TAKEOVERS: readonly Takeover[] = [
  {
    crashed: "n1",
    histories: [
      { id: "n1", epoch: 1, sales: [alice("1:1"), bob("1:2")] },
      { id: "n2", epoch: 1, sales: [alice("1:1")] },
      { id: "n3", epoch: 1, sales: [alice("1:1"), bob("1:2")] },
    ],
  },
  {
    crashed: "n3",
    histories: [
      { id: "n1", epoch: 1, sales: [alice("1:1"), alice("1:2")] },
      { id: "n2", epoch: 2, sales: [bob("2:1")] },
      { id: "n3", epoch: 2, sales: [bob("2:1")] },
    ],
  },
];

export const SEATS = 3;

/** Returns who has a ticket for each seat once the new leader has adopted a history and sold Alice the next seat. */
export function seatsAfter({ histories, crashed }: Takeover, adopted: string): Seat[] {
  const buyersAt = (server: string) =>
    histories.find(({ id }) => id === server)!.sales.map(({ buyer }) => buyer);
  const [before, after] = [buyersAt(crashed), [...buyersAt(adopted), "c1"]];
  return Array.from({ length: SEATS }, (_, i) => ({
    owners: [...new Set([before[i], after[i]].flatMap((id) => id ?? []))],
    isSkipped: false,
  }));
}

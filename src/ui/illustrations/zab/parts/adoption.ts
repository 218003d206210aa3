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
  /** The histories of the two servers that survived the leader's crash. */
  readonly histories: readonly History[];
  /** Who has a ticket for each seat. */
  readonly holders: readonly string[];
}

const alice = (zxid: string) => ({ zxid, buyer: "c1" });
const bob = (zxid: string) => ({ zxid, buyer: "c2" });

export const TAKEOVERS: readonly Takeover[] = [
  {
    holders: ["c1", "c2"],
    histories: [
      { id: "n2", epoch: 1, sales: [alice("1:1")] },
      { id: "n3", epoch: 1, sales: [alice("1:1"), bob("1:2")] },
    ],
  },
  {
    holders: ["c2"],
    histories: [
      { id: "n1", epoch: 1, sales: [alice("1:1"), alice("1:2")] },
      { id: "n2", epoch: 2, sales: [bob("2:1")] },
    ],
  },
  {
    holders: ["c2", "c1"],
    histories: [
      { id: "n1", epoch: 3, sales: [bob("1:1"), alice("3:1")] },
      { id: "n3", epoch: 2, sales: [bob("1:1"), bob("2:1")] },
    ],
  },
];

export const SEATS = 2;

/** Returns who claims each seat once a history is adopted. Alice buys any taken seat that the history shows as free. */
export function seatsAfter({ histories, holders }: Takeover, adopted: string | null): Seat[] {
  const sales = histories.find(({ id }) => id === adopted)?.sales;
  return Array.from({ length: SEATS }, (_, i) => {
    const holder = holders[i];
    const owners = holder ? [holder, sales ? (sales[i]?.buyer ?? "c1") : holder] : [];
    return { owners: [...new Set(owners)], isSkipped: false };
  });
}

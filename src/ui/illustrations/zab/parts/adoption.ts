/** The rules of the puzzle in which a new leader picks the history to adopt. */
import type { Sale, Seat } from "../../../../protocols/zab/box-office.ts";

interface History {
  readonly id: string;
  /** The last epoch that the server joined, and the last one that it synchronized in. */
  readonly promised: number;
  readonly synchronized: number;
  /** The zxid and the buyer of each sale, starting with seat 1. */
  readonly sales: readonly Pick<Sale, "zxid" | "buyer">[];
}

export interface Takeover {
  /** The histories of the three servers, out of five, that are still running. */
  readonly histories: readonly History[];
  /** Who has a ticket for each seat. */
  readonly holders: readonly string[];
}

const alice = (zxid: string) => ({ zxid, buyer: "c1" });
const bob = (zxid: string) => ({ zxid, buyer: "c2" });

const history = (
  id: string,
  promised: number,
  synchronized: number,
  ...sales: History["sales"]
): History => ({ id, promised, synchronized, sales });

export const TAKEOVERS: readonly Takeover[] = [
  {
    holders: ["c1", "c2", "c1"],
    histories: [
      history("n1", 1, 1, alice("1:1")),
      history("n2", 1, 1, alice("1:1"), bob("1:2"), alice("1:3")),
      history("n3", 1, 1, alice("1:1"), bob("1:2")),
    ],
  },
  {
    holders: ["c1", "c2"],
    histories: [
      history("n1", 1, 1, alice("1:1"), alice("1:2"), bob("1:3")),
      history("n2", 2, 2, alice("1:1")),
      history("n3", 2, 2, alice("1:1"), bob("2:1")),
    ],
  },
  {
    // B and C joined epoch 4, whose leader crashed before it could synchronize them.
    holders: ["c2", "c1"],
    histories: [
      history("n1", 3, 3, bob("1:1"), alice("3:1")),
      history("n2", 4, 2, bob("1:1"), bob("2:1"), alice("2:2")),
      history("n3", 4, 1, bob("1:1"), bob("1:2")),
    ],
  },
];

export const SEATS = 3;

/** Returns who claims each seat once a history is adopted. The other customer buys any taken seat that it shows as free. */
export function seatsAfter({ histories, holders }: Takeover, adopted: string | null): Seat[] {
  const sales = histories.find(({ id }) => id === adopted)?.sales;
  return Array.from({ length: SEATS }, (_, i) => {
    const holder = holders[i];
    const other = holder === "c1" ? "c2" : "c1";
    const owners = holder ? [holder, sales ? (sales[i]?.buyer ?? other) : holder] : [];
    return { owners: [...new Set(owners)], isSkipped: false };
  });
}

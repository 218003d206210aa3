/** What each promise is called, and what is said when it is broken. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { Whole } from "../collected.ts";

const source = "Chandy and Lamport 1985";

export const invariantInfo = {
  consistentCut: {
    id: "consistent-cut",
    title: "Consistent cut: no receipt without its sending",
    eli5: "No marble is counted in two bags.",
    source,
  },
  conservation: {
    id: "conservation",
    title: "Each snapshot has all the money",
    eli5: "Bags and pipes together have as many marbles as there are.",
    source,
  },
};

export const verdicts = {
  orphan: (snapshot: number, from: NodeId, to: NodeId, amount: number) => ({
    eli5: `${to} counts marbles that ${from} has counted already.`,
    expert: `Snapshot ${snapshot} has ${to}’s receipt of ${amount} from ${from}, but not its sending.`,
  }),
  wrongSum: ({ snapshot, sum, money }: Pick<Whole, "snapshot" | "sum" | "money">) => ({
    eli5: `The friends have counted ${sum} marbles, but there are ${money}.`,
    expert: `Snapshot ${snapshot} adds up to ${sum} coins instead of ${money}.`,
  }),
};

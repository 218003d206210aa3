import type { Town } from "../../../../protocols/global-snapshot/town.ts";

export interface Move {
  readonly bank: string;
  readonly kind: "start" | "first marker" | "later marker" | "catch";
  /** The sender of the message that caused the move. */
  readonly from: string | null;
  readonly at: number;
}

/** Returns the latest thing that a bank did for the audit. A photo wins a tie. */
export function latestMove({ events, messages }: Town["diagram"]): Move | undefined {
  const first = events.find(({ cut }) => cut);
  if (!first) return undefined;
  const arrivals = messages.flatMap(({ sending, receipt, control, crosses }): Move[] => {
    if (receipt === null || (!control && crosses !== "forward")) return [];
    const { node, at, cut } = events[receipt]!;
    const kind = !control ? "catch" : cut ? "first marker" : "later marker";
    return [{ bank: node, kind, from: events[sending]!.node, at }];
  });
  const rank = ({ kind }: Move) => Number(kind === "first marker");
  const latest = arrivals.toSorted((a, b) => a.at - b.at || rank(a) - rank(b)).at(-1);
  return latest ?? { bank: first.node, kind: "start", from: null, at: first.at };
}

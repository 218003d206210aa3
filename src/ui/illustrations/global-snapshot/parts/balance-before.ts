import type { Town } from "../../../../protocols/global-snapshot/town.ts";

type DiagramEvent = Town["diagram"]["events"][number];

/** The facts of a {@link Town} from which past balances are worked out. */
export interface Ledger {
  readonly banks: readonly {
    readonly id: string;
    readonly photo?: { readonly balance: number } | null;
  }[];
  readonly audit: Pick<Town["audit"], "money">;
  readonly diagram: {
    readonly from: number;
    readonly events: readonly Pick<DiagramEvent, "node" | "at" | "mark" | "cut">[];
  };
}

/** Returns a bank's balance just before a moment of the diagram. */
export function balanceBefore(
  { diagram, audit, banks }: Ledger,
  id: string,
  moment: number,
): number {
  return diagram.events
    .filter(({ node, cut, at }) => node === id && !cut && at < moment)
    .reduce(
      (sum, { mark = "" }) => sum + (Number(mark.replace("−", "-")) || 0),
      audit.money / banks.length,
    );
}

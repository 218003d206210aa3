import type { Town } from "../../../../protocols/global-snapshot/town.ts";

/** Returns a bank's balance just before a moment of the diagram. */
export function balanceBefore({ diagram, audit, banks }: Town, id: string, moment: number): number {
  return diagram.events
    .filter(({ node, cut, at }) => node === id && !cut && at < moment)
    .reduce(
      (sum, { mark = "" }) => sum + (Number(mark.replace("−", "-")) || 0),
      audit.money / banks.length,
    );
}

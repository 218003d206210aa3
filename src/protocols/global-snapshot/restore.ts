/** Collects the facts for the puzzle in which the learner restores a checkpoint. */
import { figureMetric, nodeSelectors, type Illustration, type NodeId } from "#sdk";
import { latestNumber, recordedTotal } from "./metrics.ts";
import { BANK, CAPITAL, type Bank } from "./state.ts";

export interface Restore {
  /** Each bank's balance now, and in the checkpoint. */
  readonly banks: readonly {
    readonly id: NodeId;
    readonly balance: number;
    readonly saved: number;
  }[];
  /** The checkpoint's only channel that isn't empty, with the indexes of its banks. */
  readonly payment: { readonly sender: number; readonly receiver: number; readonly coins: number };
  readonly money: number;
}

const selectors = nodeSelectors<Bank>(BANK);

/** The checkpoint is the snapshot before the latest one. The picture needs three banks and one channel with coins. */
export const restore = figureMetric("restore", (world): Illustration<Restore> | null => {
  const ids = selectors.names(world);
  const { parts, isComplete } = recordedTotal(world, latestNumber(world) - 1);
  if (ids.length !== 3 || !isComplete) return null;
  const [payment, ...others] = parts
    .flatMap((part, receiver) =>
      ids.map((from, sender) => ({ sender, receiver, coins: part!.coins[from] ?? 0 })),
    )
    .filter(({ coins }) => coins > 0);
  if (!payment || others.length > 0) return null;
  const banks = selectors.all(world).map((node, i) => ({
    id: node.spec.id,
    balance: selectors.contextOrDisk(node).balance ?? CAPITAL,
    saved: parts[i]!.balance,
  }));
  return {
    type: "illustration",
    name: "global-snapshot/restore",
    title: "Restore the checkpoint",
    facts: { banks, payment, money: CAPITAL * ids.length },
  };
});

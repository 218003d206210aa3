/** The rules of a game in which the learner plays the disk and accepts or rejects each write. */
import type { Snapshot } from "../../../../protocols/fenced-failover/pictures.ts";

export interface Knock extends Snapshot {
  /** The block that the sender believes is free, counting from 0. */
  readonly block: number;
  readonly sender: string;
  readonly plea: string;
}

export const KNOCKS: readonly Knock[] = (
  [
    ["A", 1, "Puppy", 0, "c1", "One puppy, please."],
    ["B", 2, "Beach", 1, "c2", "I’m new here."],
    ["A", 1, "Wedding", 1, "c1", "I was here first!"],
    ["B", 2, "Wedding", 2, "c1", "Me again!"],
    ["C", 3, "Cake", 3, "c2", "You don’t know me."],
    ["B", 2, "Puppy", 3, "c1", "You let me in before!"],
  ] as const
).map(([sender, epoch, photo, block, client, plea]) => ({
  sender,
  epoch,
  photo,
  block,
  client,
  plea,
}));

export interface Gate {
  readonly blocks: readonly Snapshot[];
  readonly highest: number;
  /** The photo that an outdated write destroyed. */
  readonly erased: Snapshot | null;
  /** The current primary's write, if the learner turned it away. */
  readonly refused: Knock | null;
}

/** Returns the disk after the learner's answers, where true accepts a write. */
export function gateAfter(answers: readonly boolean[]): Gate {
  return answers.reduce<Gate>(
    (gate, isAccepted, i) => {
      const knock = KNOCKS[i]!;
      if (!isAccepted) return knock.epoch < gate.highest ? gate : { ...gate, refused: knock };
      return {
        ...gate,
        blocks: gate.blocks.toSpliced(knock.block, 1, knock),
        highest: Math.max(gate.highest, knock.epoch),
        erased: gate.blocks[knock.block] ?? gate.erased,
      };
    },
    { blocks: [], highest: 1, erased: null, refused: null },
  );
}

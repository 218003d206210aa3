/** Three snack lists, each with an edit by Bob that is concurrent with Alice’s deletion of the nuts. */

export interface Round {
  /** The list that both of them start from. */
  readonly list: readonly string[];
  /** The line that Bob edits, counted from 1. */
  readonly line: number;
  /** The item that Bob adds at that line. Without one, he deletes the line. */
  readonly added?: string;
}

export const ROUNDS: readonly Round[] = [
  { list: ["nuts", "tea"], line: 1, added: "jam" },
  { list: ["nuts", "tea"], line: 2, added: "jam" },
  { list: ["tea", "jam", "nuts"], line: 1 },
];

/** Returns East’s list, which already has Bob’s edit. */
export const afterBob = ({ list, line, added }: Round): readonly string[] =>
  added ? list.toSpliced(line - 1, 0, added) : list.toSpliced(line - 1, 1);

/** Says how Bob’s edit changes the line that Alice’s edit must delete. */
export function explainShift(round: Round): string {
  const [from, to] = [round.list, afterBob(round)].map((list) => list.indexOf("nuts") + 1);
  if (from === to) return `No change\nabove, so\n${from} stays ${to}`;
  return `1 line ${round.added ? "added" : "gone"}\nabove, so\n${from} becomes ${to}`;
}

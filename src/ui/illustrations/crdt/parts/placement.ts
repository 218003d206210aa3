/** Explains where a merge put a letter. */
import type { Item } from "../../../../protocols/crdt/party.ts";
import { isSame, parentOf } from "./Contents.tsx";

export const tagOf = ({ by, count }: Item) => `${by}:${count}`;

/** Returns the reason for a letter's place, and the two letters whose tags decided it, if it had a rival. */
export function placementOf(items: readonly Item[], letter: Item) {
  const parent = parentOf(
    items,
    items.findIndex((item) => isSame(item, letter)),
  );
  const after = items[parent]?.text ?? "the start";
  const [first, second] = items.filter((_, i) => parentOf(items, i) === parent);
  if (!first || !second)
    return {
      rivals: [],
      reason: `Only “${letter.text}” points to “${after},”\nso it goes right there.`,
    };
  return {
    rivals: [first, second],
    reason: `Both “${first.text}” and “${second.text}” point to “${after}.”\n${tagOf(first)} beats ${tagOf(second)}, so “${first.text}” goes first.`,
  };
}

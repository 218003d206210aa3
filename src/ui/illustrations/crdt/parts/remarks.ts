/** What Alice and Bob say when a merge surprises them. */
import type { Replica } from "../../../../protocols/crdt/party.ts";
import type { Mood } from "../../kit/index.ts";
import { isSame } from "./Contents.tsx";
import { emblemOfWord } from "./Emblems.tsx";

export interface Remark {
  readonly text: string;
  readonly mood: Mood;
}

const worried = (text: string): Remark => ({ text, mood: "worried" });

/** Returns whether the replicas agree on a text that isn't a word. */
export function isGarbled(replicas: readonly Replica[]): boolean {
  const { type, value, items } = replicas[0]!.copy;
  const isAgreed = replicas.every(({ copy }) => copy.value === value);
  return type === "rga" && items.length > 0 && isAgreed && !emblemOfWord(value);
}

/** Returns whether Alice added one like, and Bob's replica counted more. */
function isOvercounted(replicas: readonly Replica[]): boolean {
  const [added, counted = 0] = replicas.map(
    ({ copy }) => copy.items.find(({ text, by }) => text === "like" && by === "n1")?.count,
  );
  return added === 1 && counted > 1;
}

/** Returns whether an item is back only because the other client added it again, and still wants it. */
function isAddedAgain(name: string, id: string, replicas: readonly Replica[]): boolean {
  const own = replicas.find((one) => one.id === id)!.copy.items;
  return own.every(
    (item) =>
      item.text !== name ||
      item.isGone ||
      replicas.some(({ id: other, kept }) => other !== id && kept && isSame(kept, item)),
  );
}

export function remarkOf(
  { id, copy, unwanted }: Replica,
  replicas: readonly Replica[],
  isChallenge: boolean,
): Remark | null {
  const isAlice = id === "n1";
  // In the final challenge, Alice adds a second milk, and only Bob can remove it.
  const isMilkGone = copy.items.some((one) => one.text === "milk" && one.count > 1 && one.isGone);
  if (isChallenge && isAlice && isMilkGone) return { text: "Where’s\nmy milk?", mood: "sad" };
  if (isChallenge && !isAlice && unwanted !== null)
    return { text: `Oh, c1\nneeds ${unwanted}.`, mood: "happy" };
  if (unwanted !== null && replicas.length > 2) return worried("I was\ntoo early!");
  if (unwanted !== null)
    return !isChallenge && isAddedAgain(unwanted, id, replicas)
      ? { text: `Oh, ${isAlice ? "c2" : "c1"}\nneeds ${unwanted}.`, mood: "happy" }
      : worried(`Who ordered\n${unwanted}?!`);
  if (isOvercounted(replicas))
    return isAlice
      ? worried("But I only\ntapped once!")
      : { text: "We’re going\nviral!", mood: "happy" };
  if (copy.value === "chats")
    return replicas.every((one) => one.copy.value === copy.value)
      ? worried(isAlice ? "But I meant\ncats." : "One chat\nwas plenty.")
      : { text: "Both letters\nmade it!", mood: "happy" };
  if (isGarbled(replicas))
    return worried(isAlice ? `What’s a\n“${copy.value}”?` : "At least\nwe agree.");
  return null;
}

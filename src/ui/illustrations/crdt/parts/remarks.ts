/** What Alice and Bob say when a merge surprises them. */
import type { Replica } from "../../../../protocols/crdt/party.ts";
import type { Mood } from "../../kit/index.ts";
import { emblemOfWord } from "./Contents.tsx";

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

export function remarkOf(
  { id, copy, unwanted }: Replica,
  replicas: readonly Replica[],
  isChallenge: boolean,
): Remark | null {
  const isAlice = id === "n1";
  // In the final challenge, Alice adds a second milk, and only Bob can remove it.
  const isMilkGone = copy.items.some((one) => one.text === "milk" && one.count > 1 && one.isGone);
  if (isChallenge && isAlice && isMilkGone) return { text: "Where’s\nmy milk?", mood: "sad" };
  if (unwanted !== null) return worried(`Who ordered\n${unwanted}?!`);
  if (isOvercounted(replicas))
    return isAlice
      ? worried("But I only\ntapped once!")
      : { text: "We’re going\nviral!", mood: "happy" };
  if (copy.value === "chats")
    return worried(isAlice ? "Where are\nmy cats?" : "One chat\nwas plenty.");
  if (isGarbled(replicas))
    return worried(isAlice ? `What’s a\n“${copy.value}”?` : "At least\nwe agree.");
  return null;
}

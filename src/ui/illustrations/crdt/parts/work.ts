/** The words that explain a merge. */
import type { Copy } from "../../../../protocols/crdt/party.ts";
import { isSame } from "./Contents.tsx";

export const RULES: Readonly<Record<Copy["type"], string>> = {
  "g-counter": "Keep the larger number in each entry",
  "pn-counter": "Merge entry by entry",
  "lww-register": "Keep the higher timestamp",
  "or-set": "Keep every add\nand every tombstone",
  rga: "Keep every letter after\nthe one it followed",
};

/** Works out a merge of two counters or two titles. Other types get only their rule. */
export function workOf(before: Copy, sent: Copy, after: Copy, ids: readonly string[]): string {
  const rule = RULES[sent.type];
  if (sent.type === "g-counter") {
    const lines = ids.map((id) => {
      const [a, b, result] = [before, sent, after].map(
        ({ items }) => items.find(({ by }) => by === id)?.count ?? 0,
      );
      return `${id}: larger of ${a} and ${b} is ${result}`;
    });
    return lines.join("\n");
  }
  const [winner] = after.items;
  if (sent.type !== "lww-register" || !winner) return rule;
  const loser = [...before.items, ...sent.items].find((one) => !isSame(one, winner));
  return loser ? `(${winner.count}, ${winner.by}) beats (${loser.count}, ${loser.by})` : rule;
}

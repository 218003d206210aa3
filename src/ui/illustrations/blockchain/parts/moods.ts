/** How the shopkeeper and the customer feel about what the picture shows. */
import type { Town } from "../../../../protocols/nakamoto/town.ts";
import type { Mood } from "../../kit/index.ts";

/** The customer gives up on her fake names once the miners have found this many blocks. */
const MANY_BLOCKS = 8;

const hasLostHope = (won: Town["won"]): boolean =>
  won !== undefined && won.reduce((a, b) => a + b, 0) >= MANY_BLOCKS;

export function shopMood({ sale, blocks, shop, confirming }: Town): Mood {
  if (sale === "reversed") return "sad";
  if (sale === "delivered") return "happy";
  const isDropped = blocks.some(({ mark, state }) => mark === `pays ${shop}` && state === "gone");
  return isDropped && confirming.length === 0 ? "worried" : "neutral";
}

export function customerMood({ sale, blocks, customer, contest, opened, won }: Town): Mood {
  if (sale === "reversed" || contest === "election") return "happy";
  if (hasLostHope(won) || opened?.some(({ isValid }) => !isValid)) return "worried";
  if (sale !== "delivered") return "neutral";
  const latest = blocks
    .filter(({ by }) => by === customer)
    .toSorted((a, b) => b.height - a.height)[0];
  if (latest?.state === "gone") return "sad";
  const isBehind = latest?.state === "open" && blocks.some(({ height }) => height > latest.height);
  return isBehind ? "worried" : "neutral";
}

/** Returns what the customer says about the miners' winnings, if she didn't mine. */
export function remarkOn({ won, customerShare }: Town, isForChild: boolean): string | null {
  if (!hasLostHope(won) || customerShare > 0) return null;
  return `60 ${isForChild ? "costumes" : "fake names"},\nand not one\n${isForChild ? "page" : "block"}!`;
}

/** Returns what the customer says once her attack has succeeded or she has given up. */
export function punchlineOf(facts: Town): string | null {
  if (facts.sale === "reversed") return "Thanks for the bike! I’ll keep the coin.";
  return customerMood(facts) === "sad" ? "Ugh. I actually paid for something." : null;
}

/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { CONFIRMATIONS, LONGEST_CHAIN } from "../../../protocols/nakamoto/lesson.ts";

export const rules: readonly Rule[] = [
  {
    id: LONGEST_CHAIN,
    label: "longest chain",
    eli5: "Of two books the longer one counts. Without it, every scribe stays for ever with the page that came first, and after one quarrel there are two books.",
    expert:
      "A peer follows the branch with the most work, of equals the one seen first, and changes over when another becomes longer. Off: it extends the branch that it saw first, whatever others have; each fork is for ever.",
    source: "Nakamoto 2008 §5",
    realWorld:
      "In March 2013 Bitcoin 0.7 refused a block that 0.8 accepted, and so could not go over to the longer branch: the chain stayed split until two large mining pools went back to 0.7 and made that branch the longer one (BIP 50).",
  },
  {
    id: CONFIRMATIONS,
    label: "confirmations",
    eli5: "The baker waits until the payment is buried under some pages. Without it, she hands over the cake as soon as somebody says that he has paid.",
    expert:
      "The shop delivers when the payment’s block and those on top of it are k. Off: it delivers for a payment in no block (zero confirmations), and an attacker with one block ready mostly wins: it fails only if somebody finds a block before its own has gone round.",
    source: "Nakamoto 2008 §11; Rosenfeld 2014",
    realWorld:
      "Bitcoin Gold, May 2018: double spends of about 18 million dollars at exchanges, with branches of up to 22 blocks; its developers then advised 50 confirmations. Ethereum Classic, August 2020: over 3,500 blocks replaced, and coins worth 5.6 million dollars spent twice.",
  },
];

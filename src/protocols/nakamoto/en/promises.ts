/** What each promise is called, and what is said when it is broken. */
import { plural } from "../../../text/plural.ts";

export const invariantInfo = {
  commonPrefix: {
    id: "common-prefix",
    title: "Common prefix at depth k",
    eli5: "What is buried deeply enough is the same in everybody’s book.",
    source: "Garay, Kiayias & Leonardos 2015",
  },
  paymentsStay: {
    id: "no-reversal",
    title: "No accepted payment is reversed",
    eli5: "Who has been paid, and has handed over the cake, stays paid.",
    source: "Nakamoto 2008 §11",
  },
};

export const verdicts = {
  deepFork: (
    id: string,
    other: string,
    depth: number,
    height: number,
    otherHeight: number,
    k: number,
  ) => ({
    eli5: `${id} and ${other} have different books: the last ${plural(depth, "{n} page is another", "{n} pages are others")}.`,
    expert: `The chains of ${id} (height ${height}) and ${other} (height ${otherHeight}) parted ${depth} blocks ago; k = ${k}.`,
  }),
  reversed: (lost: { coin: number; confirmations: number }) => ({
    eli5: `The shop has handed over the cake for coin ${lost.coin}, and now the coin is back with the one who paid.`,
    expert:
      lost.confirmations === 0
        ? `The payment of coin ${lost.coin} was accepted before it stood in any block; a block now spends the coin otherwise.`
        : `The payment of coin ${lost.coin} was accepted with ${plural(lost.confirmations, "{n} confirmation", "{n} confirmations")}; a longer branch now spends the coin otherwise.`,
  }),
};

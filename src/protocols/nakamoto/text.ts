/** The text that this protocol shows to learners. */
import { plural, type LogEvents, type NodeId } from "#sdk";

// Each note of a peer as a sentence: to a child (scribes in their towers each keep a copy of the village book, and roll dice for who may write the next page), and to an expert with the source.

/** `coins`: of the payments in the block. */
interface Found {
  readonly height: number;
  readonly coins: readonly number[];
}

/** `miner` has found the block; the peer's own tip was found by `mine`, at the height `tip`. */
interface Rival {
  readonly height: number;
  readonly miner: NodeId;
  readonly mine: NodeId;
  readonly tip: number;
}

/** So many blocks above the height `fork` are let go, for a branch that goes up to `to`. */
interface Reorganized {
  readonly depth: number;
  readonly fork: number;
  readonly to: number;
}

interface Sold {
  readonly coin: number;
  readonly confirmations: number;
}

/** How an attack stands: blocks that are secret, and by how many its branch is longer than the public one. */
interface Race {
  readonly coin: number;
  readonly secret: number;
  readonly lead: number;
}

export const logEvents = {
  // ── Every peer ──────────────────────────────────────────────────────────────────────────────────────────────
  found: (n, { height, coins }: Found) => ({
    ...(coins.length === 0
      ? {
          eli5: `Scribe ${n} has rolled enough sixes and writes page ${height}.`,
          expert: `${n} found block ${height} on top of its tip.`,
        }
      : {
          eli5: `Scribe ${n} has rolled enough sixes and writes page ${height}. On it: who paid with coin ${coins.join(", ")}.`,
          expert: `${n} found block ${height}, with the payment of coin ${coins.join(", ")}.`,
        }),
    source: "Nakamoto 2008 §5",
  }),
  rival: (n, { height, miner, mine, tip }: Rival) => ({
    eli5: `Somebody else’s page ${height} has come to ${n}, who follows another one. The page that came first stays, until one book is longer.`,
    expert: `${n} keeps block ${height} by ${miner} on a side branch: its own tip, by ${mine}, is at height ${tip}, and of equals the first seen stays.`,
    source: "Nakamoto 2008 §5",
  }),
  reorganised: (n, { depth, fork, to }: Reorganized) => ({
    eli5: `A longer book has come to ${n}: it tears out ${plural(depth, "{n} page", "{n} pages")} and copies the longer one.`,
    expert: `${n} reorganised: ${plural(depth, `{n} block above height ${fork} is`, `{n} blocks above height ${fork} are`)} stale now, the new tip is at height ${to}.`,
    source: "Nakamoto 2008 §5",
    weight: depth > 1 ? "turn" : "event",
  }),
  asks: (n, { height, peer }: { readonly height: number; readonly peer: NodeId }) => ({
    eli5: `Page ${height} has come to ${n}, but the pages before it are missing. It asks ${peer} for them.`,
    expert: `${n} lacks the parent of block ${height} and asks ${peer} for the way to it.`,
    source: "Nakamoto 2008 §5",
    weight: "detail",
  }),
  joined: (n, { height }: { readonly height: number }) => ({
    eli5: `${n} wakes up with ${height} pages in its book, and asks its neighbours what it has missed.`,
    expert: `${n} restarts with height ${height} on disk and asks its neighbours for their tips before it goes on.`,
    source: "Nakamoto 2008 §5",
  }),

  // ── The shop ────────────────────────────────────────────────────────────────────────────────────────────────
  delivered: (_, { coin, confirmations }: Sold) => ({
    eli5:
      confirmations === 0
        ? `The baker has heard that coin ${coin} is hers, and hands over the cake. It stands on no page yet.`
        : `Coin ${coin} stands in the book, ${plural(confirmations, "on the last page", "{n} pages deep")}. The baker hands over the cake.`,
    expert: `The shop delivers for coin ${coin} with ${plural(confirmations, "{n} confirmation", "{n} confirmations")}.`,
    source: "Nakamoto 2008 §11",
    weight: "turn",
  }),
  reversed: (_, { coin, confirmations }: Sold) => ({
    eli5: `The longer book says that coin ${coin} was never hers. The cake is eaten.`,
    expert: `A double spend: the chain that the shop follows now spends coin ${coin} otherwise; it had accepted it with ${plural(confirmations, "{n} confirmation", "{n} confirmations")}.`,
    source: "Nakamoto 2008 §11",
    weight: "turn",
  }),

  // ── The attacker ────────────────────────────────────────────────────────────────────────────────────────────
  attacks: (_, { coin }: Race) => ({
    eli5: `The trickster has written a secret page on which coin ${coin} stays with her, and pays the baker with that very coin.`,
    expert: `The attacker has one secret block that spends coin ${coin} to itself, and now pays the shop with it.`,
    source: "Rosenfeld 2014 §4",
    weight: "turn",
  }),
  "mined-in-secret": (_, { secret, lead }: Race) => ({
    eli5: `The trickster has ${plural(secret, "{n} secret page", "{n} secret pages")}.`,
    expert:
      lead < 0
        ? `The attacker found secret block ${secret}; its branch is ${plural(-lead, "{n} block", "{n} blocks")} behind.`
        : `The attacker found secret block ${secret}; its branch is ${plural(lead, "{n} block", "{n} blocks")} ahead.`,
    source: "Nakamoto 2008 §11",
  }),
  published: (_, { coin, secret }: Race) => ({
    eli5: `The trickster has the cake, and the longer book: she sends out her ${plural(secret, "{n} secret page", "{n} secret pages")}.`,
    expert: `Goods received and the secret branch longer: the attacker publishes ${plural(secret, "{n} block that", "{n} blocks, of which the first")} spends coin ${coin} to itself.`,
    source: "Nakamoto 2008 §11",
    weight: "turn",
  }),
  outpaced: (_, { coin }: Pick<Race, "coin">) => ({
    eli5: `Before her pages had gone round, the others had written more. Coin ${coin} is spent.`,
    expert: `The published branch was overtaken before everybody had it: the attack on coin ${coin} has failed.`,
    source: "Nakamoto 2008 §5",
    weight: "turn",
  }),
  "gave-up": (_, { coin, lead }: Race) => ({
    eli5: `The others’ book is too far ahead. The trickster burns her secret pages: coin ${coin} is spent.`,
    expert: `The attacker gives up on coin ${coin}: its branch is ${plural(-lead, "{n} block", "{n} blocks")} behind.`,
    source: "Nakamoto 2008 §11",
    weight: "turn",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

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

/** What the inspector’s rows are for, by their names. */
export const help = {
  height: "How many blocks its chain has: all are equally hard, so this is its work.",
  tip: "The fingerprint of the last block. Nodes with the same tip have the same chain.",
  "known blocks": "On all branches, stale ones among them.",
  "payments heard of":
    "Of each coin the first. A miner puts into its block what is not in the chain yet.",
  "taken back": "Payments that were accepted and that the chain does not have any more.",
  coin: "The coin that it wants to spend twice.",
  "secret blocks": "Found and not told anybody; lost in a crash.",
  lead: "By how many blocks its secret branch is longer than the public one.",
};

/** For rows that their name does not identify. */
export const rowHelp = {
  hashPower: "Its share of all hash power: how often it is the one who finds the next block.",
  sale: "A sale: whether its payment is buried deeply enough, and what became of it.",
};

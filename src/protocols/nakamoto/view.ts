/** Draws each peer with the last block of its chain, in the color of the miner that found it. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  valueColor,
  createRenderer,
  type Cell,
  type MessageStyles,
  type MessageView,
  type NodeId,
  type NodeRenderer,
  type NodeView,
  type Row,
  type StateStyle,
  type StoredRow,
} from "#sdk";
import { leadOf, type AttackerContext } from "./attacker.ts";
import {
  confirmationsOf,
  EMPTY,
  GENESIS,
  heightOf,
  newest,
  spendingOf,
  type Chain,
} from "./chain.ts";
import { describeLead, help, logEvents, rowHelp } from "./text.ts";
import { awaitedIn, shareIn } from "./settings.ts";
import type { Block, NakamotoMessage, Transaction } from "./messages.ts";
import { honestShare, type PeerContext, type PeerDisk } from "./peer.ts";
import type { Sale, ShopContext } from "./shop.ts";
import { ATTACKER, MINER, SHOP } from "./selectors.ts";

const fieldsOf = (fields: Readonly<Record<string, string>>): MessageView["fields"] =>
  Object.entries(fields).map(([name, value]) => ({ name, value }));

const formatPayments = (payments: readonly Transaction[]) =>
  payments.map(({ coin, to }) => `${coin} → ${to}`).join(", ");

const messages: MessageStyles<NakamotoMessage> = {
  Blocks: {
    glyph: "square",
    tone: "leader",
    label({ blocks }) {
      const [first, last] = [blocks[0]!.height, blocks.at(-1)!.height];
      return first === last ? `Block ${first}` : `Blocks ${first} to ${last}`;
    },
    legend: "Blocks",
    varies({ blocks }) {
      const { height, id, miner, transactions } = blocks.at(-1)!;
      return {
        value: inkOf(miner),
        fields: fieldsOf({
          height: String(height),
          id,
          parent: blocks[0]!.parent,
          miner,
          transactions: formatPayments(transactions) || "–",
        }),
      };
    },
  },
  GetBlocks: {
    glyph: "ring",
    tone: "plain",
    label: "what did I miss?",
    legend: "GetBlocks: asks for missed blocks",
    varies: ({ want, have }) => ({
      fields: fieldsOf({ want: want ?? "your tip", have: have.slice(0, 3).join(", ") || "–" }),
    }),
  },
  Payment: {
    glyph: "circle",
    tone: "client",
    label: "Payment",
    legend: "Payment",
    varies: ({ transaction: { coin, to } }) => ({ fields: fieldsOf({ coin: String(coin), to }) }),
  },
  Goods: {
    glyph: "star",
    tone: "candidate",
    label: "Bike",
    legend: "Bike",
    varies: ({ coin }) => ({ fields: fieldsOf({ coin: String(coin) }) }),
  },
};

const message = createMessageRenderer(messages);

/** The number of recent blocks in a peer's cells. */
const SHOWN = 5;
/** A side branch's blocks appear in the cells until they are this deep. */
const FRESH = 3;

/** The `valueColor` input that is reserved for the attacker. Honest miners cycle through the lower ones. */
const ATTACKER_INK = 6;
/** The `valueColor` input for the shop's coins, which is green. */
const COIN_INK = "5";
/** The `valueColor` input for a lost coin, which is orange. */
const LOST_INK = "2";

/** Returns the value whose color marks a miner's blocks. The attacker is the only miner without a number in its ID. */
export function inkOf(miner: NodeId): string {
  const number = /\d+$/.exec(miner)?.[0];
  return String(number === undefined ? ATTACKER_INK : (Number(number) - 1) % ATTACKER_INK);
}

/** Returns whether a block pays a coin to its own miner, as the attacker's first secret block does. */
function takesBack({ miner, transactions }: Block): boolean {
  return transactions.some(({ to }) => to === miner);
}

/** Returns the symbol for a block that pays the shop (¢) or its own miner (↺). */
function markOf(block: Block): "" | "¢" | "↺" {
  return block.transactions.length === 0 ? "" : takesBack(block) ? "↺" : "¢";
}

function cellOf(block: Block, stale: boolean): Omit<Cell, "settled"> {
  const { height, miner, id, transactions } = block;
  const paid = transactions.map(({ coin, to }) => `coin ${coin} to ${to}`).join(", ");
  const description = stale ? "on a side branch" : paid;
  return {
    text: `${height} ${markOf(block)}`.trim(),
    column: stale ? `${height}′` : String(height),
    epoch: valueColor(inkOf(miner)),
    title: `Block ${height}, ${id}, found by ${miner}${description && `: ${description}`}`,
  };
}

/** Lists the chain's newest blocks, followed by recent blocks on side branches. */
function chainCells(chain: Chain): Cell[] {
  const top = heightOf(chain);
  const branch = newest(chain, SHOWN);
  const followed = new Set(branch.map(({ id }) => id));
  const stale = Object.values(chain.blocks)
    .filter(({ id, height }) => height > top - FRESH && !followed.has(id))
    .toSorted((a, b) => a.height - b.height || (a.id < b.id ? -1 : 1))
    .slice(-2);
  return [
    ...branch.slice(stale.length).map((block) => ({ ...cellOf(block, false), settled: true })),
    ...stale.map((block) => ({ ...cellOf(block, true), settled: false, conflict: true })),
  ];
}

/** Returns the parts that show a peer's chain, whether the peer is up or down. */
function viewChain({ chain = EMPTY }: Partial<PeerDisk>) {
  const block = chain.blocks[chain.tip];
  const tip: StoredRow = block
    ? {
        value: inkOf(block.miner),
        text: `block ${block.height}`,
        title: `The chain ends at block ${block.height}, found by ${block.miner}`,
      }
    : { value: GENESIS, text: "block 0", title: "The chain has only the genesis block" };
  return {
    rows: [tip],
    cells: chainCells(chain),
    fields: onDisk({
      height: heightOf(chain),
      tip: chain.tip === GENESIS ? "none" : chain.tip,
      "known blocks": Object.keys(chain.blocks).length,
    }),
  };
}

const poolRow = ({ pool }: PeerContext): Row => ["payments seen", formatPayments(pool) || "none"];

function percent(share: number): string {
  return `${Math.round(10_000 * share) / 100}%`;
}

const minerStyles = {
  mining: { role: "miner", tone: "follower", shape: "circle", legend: "miner" },
  joining: { role: "miner", tone: "candidate", shape: "circle", ring: "joining" },
} satisfies Record<string, StateStyle>;

const minerRenderer = createRenderer<PeerContext, PeerDisk>({
  body: "server",
  room: { rows: 1 },
  stateStyles: minerStyles,
  logEvents,
  help,
  message,
  view(miner, stateName) {
    const { fields, ...chain } = viewChain(miner);
    const share = percent(honestShare(miner));
    return {
      ...chain,
      caption: stateName === "joining" ? "catching up" : `${share} hash power`,
      fields: [...fields, ...inMemory(["hash power", share, rowHelp.hashPower], poolRow(miner))],
    };
  },
  down: viewChain,
});

const shopStyles = {
  waiting: { role: "shop", tone: "client", shape: "rounded", legend: "shop" },
  selling: { role: "shop", tone: "plain", shape: "rounded" },
  joining: { role: "shop", tone: "plain", shape: "rounded" },
} satisfies Record<string, StateStyle>;

const shopRenderer = createRenderer<ShopContext, PeerDisk>({
  body: "server",
  room: { rows: 2 },
  stateStyles: shopStyles,
  logEvents,
  help,
  message,
  view(shop) {
    const { fields, ...chain } = viewChain(shop);
    return {
      ...chain,
      tone: shopStyles.waiting.tone,
      rows: [...chain.rows, ...saleRows(shop)],
      ...shopStatus(shop),
      fields: [
        ...fields,
        ...onDisk(
          ...shop.sales.map((sale): Row => [`coin ${sale.coin}`, statusOf(sale), rowHelp.sale]),
          { "reversed payments": shop.sales.filter(({ state }) => state === "reversed").length },
        ),
        ...inMemory(poolRow(shop)),
      ],
    };
  },
  down: viewChain,
});

function statusOf({ state, confirmations }: Sale): string {
  switch (state) {
    case "unpaid":
      return "waiting for confirmations";
    case "delivered":
      return `delivered after ${plural(confirmations, "{n} confirmation", "{n} confirmations")}`;
    case "reversed":
      return "delivered, then reversed";
  }
}

/** Shows the shop's latest coin. A lost coin stays in view until the next sale is delivered. */
function saleRows({ sales }: ShopContext): StoredRow[] {
  const settled = sales.findLast(({ state }) => state !== "unpaid");
  if (settled?.state === "reversed")
    return [{ value: LOST_INK, text: "coin lost", pending: true, conflict: true }];
  const sale = sales.at(-1);
  const pending = sale?.state === "unpaid";
  return sale ? [{ value: COIN_INK, text: pending ? "coin?" : "coin", pending }] : [];
}

type Status = Pick<NodeView, "caption" | "severity">;

function shopStatus({ chain, sales, settings, id }: ShopContext): Status {
  const waiting = sales.findLast(({ state }) => state === "unpaid");
  if (waiting) {
    const block = spendingOf(chain, waiting.coin);
    const paid = block?.transactions.some(({ coin, to }) => coin === waiting.coin && to === id);
    const depth = block && paid ? confirmationsOf(chain, block) : 0;
    return { caption: `confirmed ${depth} of ${awaitedIn(settings)}` };
  }
  const last = sales.at(-1);
  if (!last) return { caption: "no orders yet" };
  return last.state === "reversed"
    ? { caption: "payment reversed", severity: "bad" }
    : { caption: "bike delivered" };
}

const attackerStyles = {
  attacking: {
    role: "attacker",
    tone: "traitor",
    shape: "diamond",
    legend: "attacker: mines in secret",
  },
  watching: { role: "customer", tone: "plain", shape: "diamond" },
  joining: { role: "attacker", tone: "plain", shape: "diamond" },
} satisfies Record<string, StateStyle>;

const BIKE = { value: "bike", label: "Bike", subject: "bike", childSubject: "cake" } as const;

function tookBackLastCoin({ chain, coin }: AttackerContext): boolean {
  const previous = spendingOf(chain, coin - 1);
  return !!previous && takesBack(previous);
}

/** Returns whether the previous coin's payment has enough confirmations for the shop to deliver. */
function paidWithLastCoin({ chain, coin, settings }: AttackerContext): boolean {
  const previous = spendingOf(chain, coin - 1);
  return !!previous && confirmationsOf(chain, previous) >= awaitedIn(settings);
}

const attackerRenderer = createRenderer<AttackerContext, PeerDisk>({
  body: "user",
  room: { photos: 1, status: 1 },
  stateStyles: attackerStyles,
  logEvents,
  help,
  message,
  view(attacker) {
    const { settings, secret, coin, delivered } = attacker;
    const { fields, cells } = viewChain(attacker);
    const share = shareIn(settings);
    // Between attacks, she still has the last bike, whether she stole it or paid for it.
    const gotLastBike = tookBackLastCoin(attacker) || paidWithLastCoin(attacker);
    const hasBike = delivered !== null || (secret.length === 0 && gotLastBike);
    const awaited = gotLastBike ? "next bike" : "not yet";
    return {
      tone: share > 0 ? "traitor" : "plain",
      photos: [hasBike ? BIKE : { ...BIKE, label: awaited, pending: true }],
      ...attackStatus(attacker),
      cells: [
        ...cells.slice(secret.length > 0 ? -2 : -SHOWN),
        ...secret.slice(-3).map((block) => ({ ...cellOf(block, false), settled: false })),
      ],
      fields: [
        ...fields,
        ...inMemory({ "hash power": percent(share) }),
        ...onDisk({ coin }),
        ...inMemory({
          "secret blocks": secret.length,
          lead: describeLead(leadOf(attacker)),
          goods: delivered === null ? "not yet" : "received",
        }),
      ],
    };
  },
  down: viewChain,
});

function attackStatus(attacker: AttackerContext): Status {
  const { settings, secret } = attacker;
  const share = shareIn(settings);
  if (share === 0) return { caption: "not mining" };
  // The severity sets her face, and for her, a theft is good news.
  return secret.length === 0 && tookBackLastCoin(attacker)
    ? { caption: "took her coin back", severity: "good" }
    : { caption: `${percent(share)} hash power` };
}

/** The page hides these timers, because no one can predict when a block will be found. */
const randomTimers = { mining: "find a block" };

export const nakamotoRenderers: Readonly<Record<string, NodeRenderer>> = {
  [MINER]: { ...minerRenderer, randomTimers },
  [SHOP]: shopRenderer,
  [ATTACKER]: { ...attackerRenderer, randomTimers },
};

export const nakamotoLegend = createLegend([minerStyles, attackerStyles, shopStyles], messages);

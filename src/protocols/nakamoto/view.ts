/** How peers and what goes between them show: the newest blocks of the chain that a peer follows, coloured by who found them. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Cell,
  type MessageStyles,
  type MessageView,
  type NodeId,
  type NodeRenderer,
  type Row,
  type StateStyle,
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
import { help, logEvents, rowHelp } from "./text.ts";
import { awaitedIn, shareIn } from "./lesson.ts";
import type { Block, NakamotoMessage, Transaction } from "./messages.ts";
import { honestShare, type PeerContext, type PeerDisk } from "./peer.ts";
import type { Sale, ShopContext } from "./shop.ts";
import { ATTACKER, MINER, SHOP } from "./selectors.ts";

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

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
        ...(blocks.some(takesBack) ? { tone: "traitor" } : {}),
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
    label: "GetBlocks",
    legend: "GetBlocks: what have I missed?",
    varies: ({ want, have }) => ({
      fields: fieldsOf({ want: want ?? "your tip", have: have.slice(0, 3).join(", ") || "–" }),
    }),
  },
  Payment: {
    glyph: "circle",
    tone: "client",
    label: ({ transaction }) => `Payment ${transaction.coin}`,
    legend: "Payment",
    varies: ({ transaction: { coin, to } }) => ({ fields: fieldsOf({ coin: String(coin), to }) }),
  },
  Goods: {
    glyph: "star",
    tone: "candidate",
    label: ({ coin }) => `Goods for coin ${coin}`,
    legend: "Goods",
    varies: ({ coin }) => ({ fields: fieldsOf({ coin: String(coin) }) }),
  },
};

const message = createMessageRenderer(messages);

// ── Chains ────────────────────────────────────────────────────────────────────────────────────────────────────

/** So many of the newest blocks are shown. */
const SHOWN = 5;
/** Stale blocks are shown while they are no deeper than this. */
const FRESH = 3;

/** A miner's colour: its number's. The attacker, who has none, takes the first. */
export function colorOf(miner: NodeId): number {
  return Number(/\d+$/.exec(miner)?.[0] ?? 0);
}

/** Whether its miner takes a coin back. */
function takesBack({ miner, transactions }: Block): boolean {
  return transactions.some(({ to }) => to === miner);
}

/** The sign of a block with a payment, or with one that comes back to its miner. */
export function markOf(block: Block): "" | "¢" | "↺" {
  return block.transactions.length === 0 ? "" : takesBack(block) ? "↺" : "¢";
}

function cellOf(block: Block, stale: boolean): Omit<Cell, "settled"> {
  const { height, miner, id, transactions } = block;
  const paid = transactions.map(({ coin, to }) => `coin ${coin} to ${to}`).join(", ");
  const description = stale ? "stale, on a branch that is not followed" : paid;
  return {
    text: `${height} ${markOf(block)}`.trim(),
    column: stale ? `${height}′` : String(height),
    epoch: colorOf(miner),
    title: `Block ${height}, ${id}, found by ${miner}${description && `: ${description}`}`,
  };
}

/** The newest blocks of the chain, then those that compete with them and are not followed. */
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

/** What a peer shows of its chain, up or down. */
function viewChain({ chain = EMPTY }: Partial<PeerDisk>) {
  const block = chain.blocks[chain.tip];
  return {
    badge: {
      text: String(heightOf(chain)),
      ...(block ? { epoch: colorOf(block.miner) } : {}),
      title: block
        ? `Height ${block.height}; the last block was found by ${block.miner}`
        : "No block yet",
    },
    cells: chainCells(chain),
    fields: onDisk({
      height: heightOf(chain),
      tip: chain.tip === GENESIS ? "none" : chain.tip,
      "known blocks": Object.keys(chain.blocks).length,
    }),
  };
}

const poolRow = ({ pool }: PeerContext): Row => [
  "payments heard of",
  formatPayments(pool) || "none",
];

function percent(share: number): string {
  return `${Math.round(1_000 * share) / 10} %`;
}

// ── Miners ────────────────────────────────────────────────────────────────────────────────────────────────────

const minerStyles = {
  mining: { role: "miner", tone: "follower", shape: "circle", legend: "miner" },
  joining: { role: "miner", tone: "candidate", shape: "circle", ring: "joining" },
} satisfies Record<string, StateStyle>;

const minerRenderer = createRenderer<PeerContext, PeerDisk>({
  body: "server",
  stateStyles: minerStyles,
  logEvents,
  help,
  message,
  view(miner, stateName) {
    const { fields, ...chain } = viewChain(miner);
    const share = percent(honestShare(miner));
    return {
      ...chain,
      caption: stateName === "joining" ? "asks around" : `${share} of the power`,
      fields: [...fields, ...inMemory(["hash power", share, rowHelp.hashPower], poolRow(miner))],
    };
  },
  down: viewChain,
});

// ── The shop ──────────────────────────────────────────────────────────────────────────────────────────────────

const shopStyles = {
  waiting: { role: "shop", tone: "client", shape: "rounded", legend: "shop" },
  selling: { role: "shop", tone: "plain", shape: "rounded" },
  joining: { role: "shop", tone: "plain", shape: "rounded" },
} satisfies Record<string, StateStyle>;

const shopRenderer = createRenderer<ShopContext, PeerDisk>({
  body: "server",
  stateStyles: shopStyles,
  logEvents,
  help,
  message,
  view(shop) {
    const { fields, ...chain } = viewChain(shop);
    return {
      ...chain,
      tone: shopStyles.waiting.tone,
      caption: shopCaption(shop),
      fields: [
        ...fields,
        ...onDisk(
          ...shop.sales.map((sale): Row => [`coin ${sale.coin}`, statusOf(sale), rowHelp.sale]),
          { "taken back": shop.sales.filter(({ state }) => state === "reversed").length },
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
      return "waits for confirmations";
    case "delivered":
      return `delivered at ${plural(confirmations, "{n} confirmation", "{n} confirmations")}`;
    case "reversed":
      return "delivered, and taken back";
  }
}

function shopCaption({ chain, sales, settings, id }: ShopContext): string {
  const waiting = sales.findLast(({ state }) => state === "unpaid");
  if (waiting) {
    const block = spendingOf(chain, waiting.coin);
    const paid = block?.transactions.some(({ coin, to }) => coin === waiting.coin && to === id);
    const deep = block && paid ? confirmationsOf(chain, block) : 0;
    return `coin ${waiting.coin}: ${deep} of ${awaitedIn(settings)}`;
  }
  const last = sales.at(-1);
  if (!last) return "waits for customers";
  return last.state === "reversed"
    ? `coin ${last.coin}: taken back`
    : `coin ${last.coin}: delivered`;
}

// ── The attacker ──────────────────────────────────────────────────────────────────────────────────────────────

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

const attackerRenderer = createRenderer<AttackerContext, PeerDisk>({
  body: "server",
  stateStyles: attackerStyles,
  logEvents,
  help,
  message,
  view(attacker) {
    const { settings, secret, coin, delivered } = attacker;
    const { fields, cells, badge } = viewChain(attacker);
    const share = shareIn(settings);
    return {
      tone: share > 0 ? "traitor" : "plain",
      badge,
      caption: attackCaption(attacker),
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
          lead: leadOf(attacker),
          goods: delivered === null ? "not yet" : "received",
        }),
      ],
    };
  },
  down: viewChain,
});

function attackCaption(context: AttackerContext): string {
  const { settings, secret, coin } = context;
  if (shareIn(settings) === 0) return "has no hash power";
  if (secret.length === 0) return `prepares coin ${coin}`;
  const lead = leadOf(context);
  if (lead > 0) return `secretly ${lead} ahead`;
  return lead === 0 ? "secretly level" : `${-lead} behind`;
}

/** Nobody can know when a block is found. */
const chance = { mining: "find a block" };

export const nakamotoRenderers: Readonly<Record<string, NodeRenderer>> = {
  [MINER]: { ...minerRenderer, randomTimers: chance },
  [SHOP]: shopRenderer,
  [ATTACKER]: { ...attackerRenderer, randomTimers: chance },
};

export const nakamotoLegend = createLegend([minerStyles, attackerStyles, shopStyles], messages);

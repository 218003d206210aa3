/**
 * A shop, which follows the chain but doesn't mine. It delivers the goods once a payment has z confirmations, meaning
 * the payment's block and z - 1 blocks on top of it (Nakamoto 2008 §11). A delivery can't be undone.
 */
import { protocol, type NodeId } from "#sdk";
import { downFrom, heightOf } from "./chain.ts";
import { awaitedIn } from "./settings.ts";
import type { NakamotoMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as peer from "./peer.ts";
import type { PeerConfig, PeerContext, PeerDisk } from "./peer.ts";

export interface ShopConfig extends PeerConfig {
  /** The node that receives the goods. */
  readonly customer: NodeId;
}

/** The status of one sale. */
export interface Sale {
  readonly coin: number;
  readonly state: "unpaid" | "delivered" | "reversed";
  /** The number of confirmations at the time of delivery. */
  readonly confirmations: number;
}

interface ShopDisk extends PeerDisk {
  /** The most recent sales, oldest first. */
  readonly sales: readonly Sale[];
}

export interface ShopContext extends PeerContext, ShopDisk {
  readonly config: ShopConfig;
}

/** The number of sales that the shop remembers. */
const MAX_SALES = 8;

/**
 * Marks each sale as delivered once it has enough confirmations, or as reversed if its coin then goes to someone else.
 */
function reviewSales(context: ShopContext): { sales: readonly Sale[]; changed: readonly Sale[] } {
  const { chain, pool, id, settings } = context;
  const sales = new Map(context.sales.map((sale) => [sale.coin, sale]));
  const last = context.sales.at(-1)?.coin ?? 0;
  const ordered = (coin: number): void => {
    if (coin > last && !sales.has(coin))
      sales.set(coin, { coin, state: "unpaid", confirmations: 0 });
  };
  for (const { coin, to } of pool) if (to === id) ordered(coin);
  // Each coin's recipient and number of confirmations on the current branch.
  const spent = new Map<number, { readonly to: NodeId; readonly confirmations: number }>();
  const top = heightOf(chain);
  for (const { transactions, height } of downFrom(chain))
    for (const { coin, to } of transactions) {
      spent.set(coin, { to, confirmations: top - height + 1 });
      if (to === id) ordered(coin);
    }
  const changed: Sale[] = [];
  for (const sale of sales.values()) {
    const { to = id, confirmations = 0 } = spent.get(sale.coin) ?? {};
    if (sale.state === "unpaid" && to === id && confirmations >= awaitedIn(settings))
      changed.push({ coin: sale.coin, state: "delivered", confirmations });
    // The current branch gives the coin to someone else.
    else if (sale.state === "delivered" && to !== id) changed.push({ ...sale, state: "reversed" });
  }
  for (const sale of changed) sales.set(sale.coin, sale);
  const kept = [...sales.values()].toSorted((a, b) => a.coin - b.coin).slice(-MAX_SALES);
  return { sales: kept, changed };
}

function isWaiting({ sales }: ShopContext): boolean {
  return sales.some(({ state }) => state === "unpaid");
}

const { machine, action, applySettings } = protocol<
  NakamotoMessage,
  typeof logEvents,
  ShopContext
>()({
  initialContext: (boot) => ({ ...peer.initialContext<ShopConfig>(boot), sales: [] }),
  durable: ["chain", "sales"],
  guards: {
    ...peer.peerGuards,
    "has unconfirmed sales": isWaiting,
    "has delivered everything": (shop) => !isWaiting(shop),
  },
  delays: { joining: ({ config }) => config.joining },
});

const review = action((node) => {
  const { chain, config } = node.context;
  const { sales, changed } = reviewSales(node.context);
  node.assign({ sales }, { persist: changed.length > 0 });
  for (const { coin, state } of changed)
    if (state === "delivered")
      node.send(config.customer, { type: "Goods", coin, height: heightOf(chain) });
  for (const outcome of ["delivered", "reversed"] as const) {
    const sale = changed.find(({ state }) => state === outcome);
    if (sale) node.log(outcome, sale);
  }
});

/** The shop. Its node's `config` is a {@link ShopConfig}. */
export const shopNode = machine({
  id: "shop",
  initial: "joining",
  on: {
    settings: { actions: [...applySettings(), review] },
    Blocks: { guard: "has new blocks", actions: [action(peer.receiveBlocks), review] },
    GetBlocks: { actions: action(peer.sendMissingBlocks) },
    Payment: { guard: "first seen", actions: [action(peer.receivePayment), review] },
  },
  states: {
    joining: { entry: action(peer.catchUp), after: { joining: { target: "selling" } } },
    selling: { always: { guard: "has unconfirmed sales", target: "waiting" } },
    waiting: { always: { guard: "has delivered everything", target: "selling" } },
  },
});

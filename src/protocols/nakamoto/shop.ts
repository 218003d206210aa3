/**
 * A shop: a peer that mines nothing. It follows the chain, and hands over what was paid for once the payment's block is buried deep
 * enough: z confirmations are that block and z - 1 on top of it (Nakamoto 2008 §11). What it has handed over does not come back.
 */
import { listProtocol, type NodeId } from "#sdk";
import { downFrom, heightOf } from "./chain.ts";
import { awaitedIn } from "./lesson.ts";
import type { NakamotoMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as peer from "./peer.ts";
import type { PeerConfig, PeerContext, PeerDisk } from "./peer.ts";

export interface ShopConfig extends PeerConfig {
  /** Who buys here. */
  readonly customer: NodeId;
}

/** How far a sale is. */
export interface Sale {
  readonly coin: number;
  readonly state: "unpaid" | "delivered" | "reversed";
  /** With how many confirmations the goods went out. */
  readonly confirmations: number;
}

interface ShopDisk extends PeerDisk {
  /** The last sales, the oldest first. */
  readonly sales: readonly Sale[];
}

export interface ShopContext extends PeerContext, ShopDisk {
  readonly config: ShopConfig;
  /** Those that the last step has changed. */
  readonly changed: readonly Sale[];
}

/** So many sales are remembered. */
const SALES = 8;

/** Looks at every sale again: what is confirmed deeply enough is delivered, what was delivered and is spent otherwise is lost. */
function reviewed(context: ShopContext): Pick<ShopContext, "sales" | "changed"> {
  const { chain, pool, id, settings } = context;
  const sales = new Map(context.sales.map((sale) => [sale.coin, sale]));
  const last = context.sales.at(-1)?.coin ?? 0;
  const ordered = (coin: number): void => {
    if (coin > last && !sales.has(coin))
      sales.set(coin, { coin, state: "unpaid", confirmations: 0 });
  };
  for (const { coin, to } of pool) if (to === id) ordered(coin);
  // By coin: to whom it went on the branch that is followed, and how deep that is buried.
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
    // A payment that the chain contradicts is none.
    else if (sale.state === "delivered" && to !== id) changed.push({ ...sale, state: "reversed" });
  }
  for (const sale of changed) sales.set(sale.coin, sale);
  const kept = [...sales.values()].toSorted((a, b) => a.coin - b.coin).slice(-SALES);
  return { sales: kept, changed };
}

function isWaiting({ sales }: ShopContext): boolean {
  return sales.some(({ state }) => state === "unpaid");
}

const { machine, assign, persist, sendEach, log, applySettings } = listProtocol<
  ShopContext,
  typeof logEvents,
  NakamotoMessage
>()({
  guards: {
    ...peer.peerGuards,
    "waits for confirmations": isWaiting,
    "has delivered all": (shop) => !isWaiting(shop),
  },
  delays: { joining: ({ config }) => config.joining },
});

const changedTo =
  (state: Sale["state"]) =>
  ({ changed }: ShopContext) =>
    changed.find((sale) => sale.state === state) ?? null;

const review = [
  assign(reviewed),
  persist(({ sales, changed }) => (changed.length === 0 ? null : { sales })),
  sendEach(({ chain, changed, config }) =>
    changed
      .filter(({ state }) => state === "delivered")
      .map(({ coin }) => ({
        to: config.customer,
        message: { type: "Goods", coin, height: heightOf(chain) },
      })),
  ),
  log("delivered", changedTo("delivered")),
  log("reversed", changedTo("reversed")),
] as const;

/** The shop. `config` of its node is {@link ShopConfig}. */
export const shopNode = machine({
  id: "shop",
  context: ({ input }) => ({
    ...peer.initialContext<ShopConfig>(input),
    sales: (input.disk as Partial<ShopDisk>).sales ?? [],
    changed: [],
  }),
  initial: "joining",
  on: {
    settings: { actions: [...applySettings(), ...review] },
    ...peer.peerEvents({ blocks: review, payment: review }),
  },
  states: {
    joining: { entry: peer.requestBlocksFromNeighbors, after: { joining: { target: "selling" } } },
    selling: { always: { guard: "waits for confirmations", target: "waiting" } },
    waiting: { always: { guard: "has delivered all", target: "selling" } },
  },
});

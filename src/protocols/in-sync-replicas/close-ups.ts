/** A close-up of the latest orders, with the brokers that have a copy of each. */
import {
  defineChecks,
  valueColor,
  type Card,
  type Cards,
  type Outcome,
  type Token,
  type World,
} from "#sdk";
import type { Stored } from "./replica.ts";
import { logAt, partitionIn, replicasIn } from "./selectors.ts";

/** The most orders that the close-up has room for. */
const SHOWN = 3;
const EMBLEMS: Readonly<Record<string, string>> = { Book: "books", Bike: "bicycle", Kite: "kite" };

interface Order {
  readonly op: number;
  readonly item: string;
  /** Null while the producer is waiting. */
  readonly outcome: Outcome | null;
}

/** Shows each order's copies, and whether it was confirmed. A confirmed order that the leader lacks is lost. */
export const copies = defineChecks().defineMetric<readonly Order[]>({
  id: "copies",
  current: true,
  start: () => [],
  on: {
    call: (orders, { data: { op, operation } }) => [
      ...orders.slice(1 - SHOWN),
      { op, item: operation.key ?? "", outcome: null },
    ],
    return: (orders, { data: { op, outcome } }) =>
      orders.map((order) => (order.op === op ? { ...order, outcome } : order)),
  },
  read: () => [],
  figure: drawCopies,
});

/** Shows the same orders, with a stop sign at the leader's high watermark. */
export const watermark = {
  ...copies,
  id: "watermark",
  figure(orders: readonly Order[], world: World): Cards {
    const figure = drawCopies(orders, world);
    const { leader } = partitionIn(world);
    if (leader === null) return figure;
    const { log = [], highWatermark = 0 } = world.node(leader).disk as Partial<Stored>;
    const readable = log.slice(0, highWatermark);
    const at = orders.findLastIndex(({ op }) => readable.some((entry) => entry.op === op)) + 1;
    const sign: Card = { title: "Watermark", emblem: "stop-sign", stamp: "read to here" };
    return { ...figure, rows: [{ cards: figure.rows[0]!.cards.toSpliced(at, 0, sign) }] };
  },
};

function drawCopies(orders: readonly Order[], world: World): Cards {
  const { leader } = partitionIn(world);
  const cards = orders.map(({ op, item, outcome }): Card => {
    const has = (id: string) => logAt(world, id).findLast((entry) => entry.op === op) !== undefined;
    const color = { epoch: valueColor(item) };
    const isLost = outcome === "ok" && leader !== null && !has(leader);
    const tokens = replicasIn(world).map((id): Token => ({
      emblem: EMBLEMS[item] ?? "wrapped-gift",
      ...(has(id)
        ? isLost && world.node(id).status === "crashed" && { state: "gone" }
        : { state: "open" }),
    }));
    const verdict: Card =
      outcome !== "ok"
        ? { stamp: outcome === null ? "waiting" : outcome === "fail" ? "failed" : "no answer" }
        : isLost
          ? { severity: "bad", stamp: "lost" }
          : {
              severity: replicasIn(world).filter(has).length > 1 ? "good" : "warning",
              stamp: "confirmed",
            };
    return { title: item, tokens, ...color, ...verdict };
  });
  return {
    type: "cards",
    title: "How many copies are there?",
    rows: [{ cards: cards.length > 0 ? cards : [{ value: "?", state: "open" }] }],
  };
}

/** Collects the facts for the picture of the replicas' logs and of the producer's latest orders. */
import { defineChecks, type Illustration, type NodeId, type Outcome } from "#sdk";
import type { Stored } from "./replica.ts";
import { logAt, partitionIn, replicasIn } from "./selectors.ts";
import type { logEvents } from "./text.ts";

/** The most orders that the picture has room for. */
const SHOWN = 3;

interface Order {
  readonly op: number;
  readonly item: string;
  /** Null while the producer is waiting. */
  readonly outcome: Outcome | null;
}

interface History {
  readonly orders: readonly Order[];
  /** The items that each replica last erased to match its leader. */
  readonly erased: Readonly<Record<NodeId, readonly string[]>>;
}

export interface Copies extends Pick<History, "erased"> {
  /** The first entries of each log. */
  readonly logs: readonly { readonly id: NodeId; readonly items: readonly string[] }[];
  /** An order is lost if it was confirmed and the leader lacks it. */
  readonly orders: readonly (Order & { readonly isLost: boolean })[];
  readonly leader: NodeId | null;
  /** The leader's high watermark. */
  readonly watermark: number;
}

export const copies = defineChecks<typeof logEvents>().defineMetric<History>({
  id: "watermark",
  current: true,
  start: () => ({ orders: [], erased: {} }),
  on: {
    call: (all, { data: { op, operation } }) => ({
      ...all,
      orders: [...all.orders.slice(1 - SHOWN), { op, item: operation.key ?? "", outcome: null }],
    }),
    return: (all, { data: { op, outcome } }) => ({
      ...all,
      orders: all.orders.map((order) => (order.op === op ? { ...order, outcome } : order)),
    }),
    log: {
      truncated: (all, { keys }, { node }) => ({
        ...all,
        erased: { ...all.erased, [node]: keys.slice(0, SHOWN) },
      }),
    },
  },
  read: () => [],
  figure({ orders, erased }, world): Illustration<Copies> {
    const { leader } = partitionIn(world);
    const disk = (leader === null ? {} : world.node(leader).disk) as Partial<Stored>;
    const isMissing = (op: number): boolean =>
      leader !== null && !disk.log?.findLast((entry) => entry.op === op);
    return {
      type: "illustration",
      name: "publish-subscribe/replicas",
      title: "How many copies are there?",
      facts: {
        logs: replicasIn(world).map((replica) => ({
          id: replica,
          items: logAt(world, replica)
            .slice(0, SHOWN)
            .map(({ key }) => key),
        })),
        orders: orders.map((order) => ({
          ...order,
          isLost: order.outcome === "ok" && isMissing(order.op),
        })),
        erased,
        leader,
        watermark: Math.min(SHOWN, disk.highWatermark ?? 0),
      },
    };
  },
});

/** The facts for the pictures of what each write waits for. */
import {
  defineChecks,
  formatValue,
  meanDelay,
  type Illustration,
  type Micros,
  type NodeId,
} from "#sdk";
import type { ReplicationMessage } from "../../protocols/primary-backup/messages.ts";
import type { logEvents } from "../../protocols/primary-backup/text.ts";
import { indexesOf, modeOf } from "./illustrations.ts";

const { defineMetric } = defineChecks<typeof logEvents, ReplicationMessage>();

const MAX_HOPS = 12;

/** A message on a write's behalf. Times are simulated µs since the write began. */
interface Hop {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sent: Micros;
  readonly arrived: Micros | null;
}

export interface Write {
  readonly client: NodeId;
  readonly op: number;
  readonly photo: string;
  readonly mode: string;
  readonly began: Micros;
  /** How long the request takes to reach the first server. */
  readonly trip: Micros;
  readonly hops: readonly Hop[];
  /** When the client got its reply, and when a second server had the photo. */
  readonly saved: Micros | null;
  readonly copied: Micros | null;
}

/** Records each write's messages until the next write begins, and shows the latest `count` writes. */
function waitsOf(
  id: string,
  count: number,
  picture: Pick<Illustration<unknown>, "name" | "title">,
) {
  const withLast = (all: readonly Write[], change: (last: Write) => Partial<Write>) =>
    all.length === 0 ? all : all.with(-1, { ...all.at(-1)!, ...change(all.at(-1)!) });
  type Passage = { readonly node: NodeId; readonly peer: NodeId; readonly time: Micros };
  const leave = (all: readonly Write[], _: unknown, { node, peer, time }: Passage) =>
    withLast(all, ({ hops, began }) => ({
      hops: [...hops, { from: node, to: peer, sent: time - began, arrived: null }].slice(
        0,
        MAX_HOPS,
      ),
    }));
  const arrive = (all: readonly Write[], _: unknown, { node, peer, time }: Passage) =>
    withLast(all, ({ hops, began }) => {
      const i = hops.findIndex(
        (hop) => hop.from === peer && hop.to === node && hop.arrived === null,
      );
      return i < 0 ? {} : { hops: hops.with(i, { ...hops[i]!, arrived: time - began }) };
    });
  // A backup that hasn't received this write is confirming an earlier one.
  const confirm: typeof leave = (all, message, event) =>
    all.at(-1)?.hops.some(({ to, arrived }) => to === event.node && arrived !== null)
      ? leave(all, message, event)
      : all;
  return defineMetric<readonly Write[]>({
    id,
    start: () => [],
    on: {
      call(all, { node: client, time: began, data: { op, operation } }, world) {
        if (operation.f !== "write") return all;
        const [photo, mode] = [formatValue(operation.value), modeOf(world)];
        const trip = meanDelay(world, client, "n1");
        const write = { client, op, photo, mode, began, trip, hops: [], saved: null, copied: null };
        return [...all, write].slice(-count);
      },
      return: (all, { node, time, data: { op, outcome } }) =>
        withLast(all, (last) =>
          last.client === node && last.op === op && outcome === "ok"
            ? { saved: time - last.began }
            : {},
        ),
      send: { ClientRequest: leave, ClientReply: leave, Update: leave, UpdateAck: confirm },
      deliver: { ClientRequest: arrive, ClientReply: arrive, Update: arrive, UpdateAck: arrive },
    },
    step(all, _, world) {
      const last = all.at(-1);
      return last?.copied === null && indexesOf(world, last.client, last.op).length > 1
        ? withLast(all, ({ began }) => ({ copied: world.time - began }))
        : all;
    },
    read: () => [],
    figure: (writes): Illustration<readonly Write[]> => ({
      type: "illustration",
      ...picture,
      facts: writes,
    }),
  });
}

export const waits = [
  waitsOf("waits", 3, {
    name: "primary-backup/waits",
    title: "Each upload waits in a different way",
  }),
  waitsOf("flood", 1, { name: "primary-backup/flood", title: "Where should the backups go?" }),
];

/** Collects the facts for the picture of two shops: their prices, what they discarded, and how writes were stamped. */
import { defineChecks, type EventId, type Illustration, type Micros, type NodeId } from "#sdk";
import { compare, describeHLC, unpack, type HLC } from "./clock.ts";
import type { StoreMessage } from "./messages.ts";
import { contextOrDisk } from "./selectors.ts";
import { isHybrid } from "./state.ts";
import type { Compared, logEvents, Receipt } from "./text.ts";

/** A value and its timestamp, as text. */
export interface Price {
  readonly value: string;
  readonly stamp: string;
}

export interface Shop {
  readonly id: NodeId;
  readonly price: Price | null;
  /** The reading of the hybrid clock, or null if the replica uses only its wall clock. */
  readonly memory: string | null;
  /** The last price that the replica discarded. It's lost if it was written after the one that beat it. */
  readonly discarded: (Price & { readonly lostBy: NodeId | null }) | null;
}

interface Write {
  readonly client: NodeId;
  readonly value: string;
  readonly stamp: HLC;
  readonly at: Micros;
}

/** A message that advanced a hybrid clock. */
interface Tick {
  readonly label: string;
  readonly clock: HLC;
}

export interface Street {
  readonly shops: readonly Shop[];
  readonly clients: readonly NodeId[];
  /** What the board under the shops explains. */
  readonly topic: "stamps" | "counter" | "times";
  /** The latest writes, oldest first. `rank` orders them by timestamp. */
  readonly writes: readonly (Price & { at: Micros; seconds: number; rank: number })[];
  /** The second shop's latest messages. */
  readonly ticks: readonly { label: string; count: number; time: string }[];
  /** The wall clock, memory, and request that the latest write's timestamp was chosen from. */
  readonly choice: {
    readonly times: readonly { text: string; isLatest: boolean }[];
    readonly received: number;
    readonly price: Price;
  } | null;
}

interface Seen {
  readonly event: EventId | null;
  readonly writes: readonly Write[];
  readonly ticks: readonly Tick[];
  readonly receipts: Readonly<Record<NodeId, Receipt>>;
  /** The receive event of the latest write's request. */
  readonly receipt: Receipt | null;
  readonly discarded: Readonly<Record<NodeId, Shop["discarded"]>>;
}

const [MAX_WRITES, MAX_TICKS] = [3, 5];

const priceOf = ({ value, stamp }: Pick<Write, "value" | "stamp">): Price => ({
  value,
  stamp: describeHLC(stamp),
});

/** Describes a hybrid clock, with its counter even if that's 0. */
const describeMemory = ({ l, c }: HLC): string =>
  l === 0 ? "nothing" : `${describeHLC({ l, c: 0 })} #${c}`;

/** Notes which of two versions a replica threw away. */
function afterComparing(seen: Seen, mine: Compared, { node }: { readonly node: NodeId }): Seen {
  const { other } = mine;
  const order = other
    ? compare(mine.stamp, other.stamp) || Number(mine.by > other.by) - Number(mine.by < other.by)
    : 0;
  if (!other || order === 0) return seen;
  const [winner, loser] = order > 0 ? [mine, other] : [other, mine];
  const [won, lost] = [winner, loser].map(({ value, stamp }) =>
    seen.writes.find((write) => write.value === value && compare(write.stamp, stamp) === 0),
  );
  const lostBy = won && lost && lost.at > won.at ? lost.client : null;
  return { ...seen, discarded: { ...seen.discarded, [node]: { ...priceOf(loser), lostBy } } };
}

function afterWrite(seen: Seen, write: Compared, event: { node: NodeId; time: Micros }): Seen {
  const writes = [...seen.writes, { ...write, at: event.time }].slice(-MAX_WRITES);
  const receipt = seen.receipts[event.node] ?? null;
  return afterComparing({ ...seen, writes, receipt }, write, event);
}

/** Adds a tick. Messages that are sent together share a timestamp, so they count once. */
function afterTick(seen: Seen, label: string, clock: HLC): Seen {
  const last = seen.ticks.at(-1);
  if (last && compare(last.clock, clock) === 0) return seen;
  return { ...seen, ticks: [...seen.ticks, { label, clock }].slice(-MAX_TICKS) };
}

function choiceOf({ receipt, writes }: Seen): Street["choice"] {
  if (!receipt) return null;
  return {
    times: [{ l: receipt.pt, c: 0 }, receipt.own, receipt.at].map((time) => ({
      text: time ? describeHLC(time) : "none",
      isLatest: time?.l === receipt.l,
    })),
    received: receipt.c,
    price: priceOf(writes.at(-1)!),
  };
}

/** Creates a picture of two replicas and the clients who use them. */
function streetOf(id: string, topic: Street["topic"], shops: NodeId[], clients: NodeId[]) {
  const counted = shops[1];
  return defineChecks<typeof logEvents, StoreMessage>().defineMetric<Seen>({
    id,
    current: true,
    start: () => ({
      event: null,
      writes: [],
      ticks: [],
      receipts: {},
      receipt: null,
      discarded: {},
    }),
    on: {
      send(seen, { node, peer, data }) {
        const { at } = data.message as StoreMessage;
        return node === counted && at ? afterTick(seen, `to ${peer}`, at) : seen;
      },
      log: {
        received(before, receipt, { node }) {
          const seen = { ...before, receipts: { ...before.receipts, [node]: receipt } };
          return node === counted ? afterTick(seen, `from ${receipt.from}`, receipt) : seen;
        },
        written: afterWrite,
        overruled: afterWrite,
        took: afterComparing,
        kept: afterComparing,
      },
    },
    // The picture also shows the replicas' state, which any event can change.
    step: (seen, _, { lastEvent }) => ({ ...seen, event: lastEvent }),
    read: () => [],
    figure: (seen, world): Illustration<Street> => ({
      type: "illustration",
      name: "clock-skew/street",
      title: "The later timestamp wins",
      facts: {
        topic,
        clients,
        shops: shops.map((shop) => {
          const node = world.nodes.find(({ spec }) => spec.id === shop);
          const { registers = {}, clock } = node ? contextOrDisk(node) : {};
          const [version] = Object.values(registers);
          return {
            id: shop,
            price: version ? priceOf({ ...version, stamp: unpack(version.stamp.counter) }) : null,
            memory: clock && isHybrid(world.settings) ? describeMemory(clock) : null,
            discarded: seen.discarded[shop] ?? null,
          };
        }),
        writes: seen.writes.map((write) => ({
          ...priceOf(write),
          at: write.at,
          seconds: write.stamp.l / 1_000,
          rank: seen.writes.toSorted((a, b) => compare(a.stamp, b.stamp)).indexOf(write),
        })),
        ticks: seen.ticks.map(({ label, clock }) => ({
          label,
          count: clock.c,
          time: describeHLC({ ...clock, c: 0 }),
        })),
        choice: choiceOf(seen),
      },
    }),
  });
}

export const streets = [
  streetOf("street", "stamps", ["n1", "n2"], ["c1", "c2"]),
  streetOf("counter", "counter", ["n1", "n2"], ["c1", "c2"]),
  streetOf("times", "times", ["n1", "n2"], ["c1", "c2"]),
  streetOf("alice-roams", "stamps", ["n2", "n3"], ["c1"]),
  streetOf("alice-carries", "times", ["n2", "n3"], ["c1"]),
  streetOf("bob-roams", "stamps", ["n2", "n3"], ["c2"]),
];

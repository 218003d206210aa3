/** Close-ups of the order in which leaders apply writes, of the comparison between versions, and of a merge. */
import {
  causalContext,
  compareTags,
  covers,
  defineChecks,
  figureMetric,
  formatSeconds,
  formatValue,
  valueColor,
  type Card,
  type NodeId,
  type World,
} from "#sdk";
import { leaders } from "./invariants.ts";
import { leaderIndex } from "./machine.ts";
import { byTimestamp, EMPTY, rowAt, valueOf, type Write } from "./rows.ts";
import type { logEvents } from "./text.ts";
import { itemsOf } from "./undone-removals.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** The most leaders, and the most writes, that a close-up has room for. */
const MAX_SHOWN = 3;

const EMBLEMS = new Map([
  ["Oslo", "snow-capped-mountain"],
  ["Rome", "classical-building"],
  ["Paris", "tokyo-tower"],
  ["nuts", "peanuts"],
  ["tea", "hot-beverage"],
  ["jam", "strawberry"],
]);

function pictureOf(value: string) {
  return { emblem: EMBLEMS.get(value) ?? "world-map", epoch: valueColor(value) };
}

type Orders = Readonly<Record<NodeId, readonly string[]>>;

function withValue(orders: Orders, leader: NodeId, key: string, value: unknown): Orders {
  if (key !== "x") return orders;
  return { ...orders, [leader]: [...(orders[leader] ?? []).slice(-1), formatValue(value)] };
}

/** Shows the last two values of x at each of the first two leaders, in the order that it applied them. */
export const orders = defineMetric<Orders>({
  id: "orders",
  start: () => ({}),
  on: {
    log: {
      written: (all, { key, kept }, { node }) => withValue(all, node, key, kept.value),
      applied: (all, { key, values }, { node }) => withValue(all, node, key, values[0]),
    },
  },
  read: () => [],
  figure(all) {
    const rows = ["n1", "n2"].map((label) => {
      const values = all[label] ?? [];
      const cards = [0, 1].map((i): Card => {
        const value = values[i];
        return {
          ...(value === undefined ? { value: "?", state: "open" } : { value, ...pictureOf(value) }),
          ...(i < values.length - 1 && { state: "gone" }),
          ...(i === 1 && { link: { sign: "to", text: "then" } }),
        };
      });
      return { label, cards };
    });
    return { type: "cards", title: "Who got what first?", rows };
  },
});

/** Returns the last leader's versions of x, and a test for whether a write has reached it. */
function lastLeader(world: World) {
  const node = leaders.all(world).at(-1)!;
  const { table = EMPTY, received = [] } = leaders.contextOrDisk(node);
  const { id } = node.spec;
  const hasReceived = ({ tag }: Write) =>
    tag.by === id || (received[leaderIndex(tag.by)] ?? 0) >= tag.counter;
  return { id, row: rowAt(table, "x"), hasReceived };
}

function linkBetween(a: Write, b: Write, world: World): NonNullable<Card["link"]> {
  if (byTimestamp(world.settings)) return { sign: a.at === b.at ? "=" : a.at < b.at ? "<" : ">" };
  return covers(causalContext([b]), causalContext([a]))
    ? { sign: "<" }
    : { sign: "vs.", text: "concurrent" };
}

/** Compares the latest writes of x by timestamp or version vector, and shows which ones the last leader keeps. */
export const versions = defineMetric<readonly Write[]>({
  id: "versions",
  start: () => [],
  on: {
    log: {
      written: (all, { key, write }) => (key === "x" ? [...all, write].slice(-MAX_SHOWN) : all),
    },
  },
  read: () => [],
  figure(writes, world) {
    const names = leaders.names(world);
    if (names.length > MAX_SHOWN) return null;
    const { id, row, hasReceived } = lastLeader(world);
    const isDecided = writes.length > 1 && writes.every(hasReceived);
    const cards = writes.map((write, i): Card => {
      const value = formatValue(write.value);
      const counters = causalContext([write]);
      const { emblem, epoch } = pictureOf(value);
      const fields = byTimestamp(world.settings)
        ? [{ label: "time", text: formatSeconds(write.at), epoch }]
        : names.map((label) => ({
            label,
            text: String(counters[label] ?? 0),
            ...(counters[label] ? { epoch } : ({ state: "open" } as const)),
          }));
      const isKept = row.some(({ tag }) => compareTags(tag, write.tag) === 0);
      const link =
        i > 0 && (isDecided ? linkBetween(writes[i - 1]!, write, world) : { sign: "vs." as const });
      return {
        ...(fields.length < MAX_SHOWN ? { emblem, value } : { title: value }),
        epoch,
        fields,
        ...(link && { link }),
        ...(isDecided &&
          (isKept ? { severity: "good", stamp: "kept" } : { state: "gone", stamp: "dropped" })),
      };
    });
    if (cards.length === 0) cards.push({ value: "?", state: "open" });
    const isConflict = cards.at(-1)!.link?.text !== undefined;
    return {
      type: "cards",
      title: isConflict ? "Each has a write that the other lacks" : `What does ${id} keep?`,
      rows: [{ cards }],
    };
  },
});

/** Shows the last two lists that were written to x, and the list that the last leader has once both have reached it. */
export const union: typeof versions = {
  ...versions,
  id: "union",
  figure(writes, world) {
    const { row, hasReceived } = lastLeader(world);
    const [before, a, b] = [writes.at(-3), ...writes.slice(-2)];
    // An item is red if one of the last two lists removed it.
    const isRemoved = (item: string) =>
      itemsOf(before?.value).includes(item) &&
      [a, b].some((write) => !itemsOf(write?.value).includes(item));
    const list = (title: string, value: unknown): Card => {
      if (value === undefined) return { title, value: "?", state: "open" };
      const tokens = itemsOf(value).map((text) => ({
        text,
        ...pictureOf(text),
        ...(isRemoved(text) && ({ severity: "bad", state: "current" } as const)),
      }));
      return { title, tone: "leader", tokens, tokensPerLine: 1 };
    };
    const isMerged = a && b && hasReceived(a) && hasReceived(b) && row.length > 1;
    // Each leader’s list comes from the client next to it.
    const titleOf = (write?: Write) =>
      write ? `${write.tag.by.replace("n", "c")}’s list` : "List";
    const cards: Card[] = [
      list(titleOf(a), a?.value),
      { ...list(titleOf(b), b?.value), link: { sign: "+" } },
      {
        ...list("Merged", isMerged ? valueOf(world.settings, row) : undefined),
        link: { sign: "=" },
      },
    ];
    return { type: "cards", title: "The snack list", rows: [{ cards }] };
  },
};

/** Creates a diagram of four leaders. Each route is two digits, as in `12`, and it's red if a crash of L1 blocks it. */
function topology(title: string, routes: readonly string[]) {
  const vertices = ["1", "2", "3", "4"].map((digit) => ({
    id: digit,
    label: `L${digit}`,
    ...(digit === "1" ? { note: "crashed", open: true } : ({ tone: "leader" } as const)),
  }));
  const edges = routes.map((route) => ({
    from: route[0]!,
    to: route[1]!,
    label: "",
    conflict: route.includes("1"),
  }));
  return { title, vertices, edges, verdict: "No way around L1" };
}

/** A fixed diagram. The simulated leaders are always connected all-to-all. */
export const topologies = figureMetric("topologies", () => ({
  type: "graphs",
  title: "Two other ways to connect leaders",
  graphs: [
    topology("Ring", ["12", "23", "34", "41"]),
    topology("Star (hub: L1)", ["41", "12", "13"]),
  ],
}));

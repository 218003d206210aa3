/** Close-ups that line up two vectors entry by entry, to merge them or to compare them. */
import {
  covers,
  defineChecks,
  nodeSelectors,
  valueColor,
  type Card,
  type CardRow,
  type Cards,
  type NodeId,
} from "#sdk";
import type { Dated, Letter, Process } from "./machine.ts";
import type { Version } from "./shopping-list.ts";
import type { logEvents } from "./text.ts";
import type { Vector } from "./vector.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const processes = nodeSelectors<Process>("process");

/** The most entries that a close-up has room for. */
const MAX_ENTRIES = 3;

/** A message, with its receiver's clock before and after it arrived. Both are null while it's in flight. */
type Merge = { readonly to: NodeId; readonly stamp: Vector } & Record<
  "own" | "after",
  Vector | null
>;

/** Shows how the latest message changes its receiver's clock. */
export const merge = defineMetric<Merge | null>({
  id: "merge",
  current: true,
  start: () => null,
  on: {
    log: {
      sent: (_, { to, vector }) => ({ to, stamp: vector, own: null, after: null }),
      received: (_, { own, stamp, vector }, { node }) => ({ to: node, stamp, own, after: vector }),
    },
  },
  read: () => [],
  figure(state, world) {
    const own = state && (state.own ?? processes.getContext(world.node(state.to))?.vector);
    if (!own || world.nodes.length > MAX_ENTRIES) return null;
    const { to, stamp, after } = state;
    const fieldsOf = (vector: Vector, other: Vector) =>
      Object.entries(vector).map(([label, count]) => ({
        label,
        text: String(count),
        ...(after && count > other[label]! && { severity: "good" as const }),
      }));
    const result = Object.keys(own).map((label) => {
      if (!after) return { label, text: "?", state: "open" as const };
      const count = after[label]!;
      return label === to
        ? { label, text: `${count - 1} + 1`, severity: "warning" as const }
        : { label, text: String(count), ...(count > 0 && { severity: "good" as const }) };
    });
    const cards: Card[] = [
      { title: `${to} before`, fields: fieldsOf(own, stamp), tone: "follower" },
      {
        title: "Message",
        fields: fieldsOf(stamp, own),
        tone: "leader",
        link: { sign: "vs." },
      },
      { title: `${to} after`, fields: result, tone: "follower", link: { sign: "to" } },
    ];
    return { type: "cards", title: `${to} gets a message`, rows: [{ cards }] };
  },
});

type Order = "equal" | "before" | "after" | "concurrent";

function orderOf(u: Vector, v: Vector): Order {
  if (covers(v, u)) return covers(u, v) ? "equal" : "before";
  return covers(u, v) ? "after" : "concurrent";
}

/** Returns a row with a card for each entry. Those that are larger than `other`'s stand out. */
function rowOf(head: Card, vector: Vector, other: Vector | null): CardRow {
  const entries = Object.entries(vector).map(([title, count]): Card => ({
    title,
    value: String(count),
    ...(other &&
      (count > other[title]! ? { severity: "good", tone: "client" } : { state: "idle" })),
  }));
  return { cards: [head, ...entries] };
}

type Action = Dated & { readonly node: NodeId; readonly emblem: string };

const keepTwo =
  (emblem: string) =>
  (actions: readonly Action[], event: Dated, { node }: { readonly node: NodeId }) => [
    ...actions.slice(-1),
    { ...event, node, emblem },
  ];

/** Compares the latest two events that are sends or local events. */
export const comparison = defineMetric<readonly Action[]>({
  id: "compare",
  current: true,
  start: () => [],
  on: { log: { sent: keepTwo("envelope"), local: keepTwo("memo") } },
  read: () => [],
  figure([a, b], { nodes }) {
    if (!a || !b || nodes.length > MAX_ENTRIES) return null;
    const headOf = ({ node, emblem }: Action): Card => ({ title: `${node}’s event`, emblem });
    const below = {
      equal: "The vectors are equal.",
      before: `${a.node}’s event happened before ${b.node}’s.`,
      after: `${b.node}’s event happened before ${a.node}’s.`,
      concurrent: "Both rows have green, so they’re concurrent.",
    }[orderOf(a.vector, b.vector)];
    const rows = [rowOf(headOf(a), a.vector, b.vector), rowOf(headOf(b), b.vector, a.vector)];
    return { type: "cards", title: "Green marks the larger entry", rows, below };
  },
});

const PICTURES: Readonly<Record<string, string>> = {
  milk: "glass-of-milk",
  bread: "bread",
  eggs: "egg",
  tea: "teacup-without-handle",
};

const VERDICTS: Readonly<Record<Order, Pick<Cards, "below" | "severity">>> = {
  equal: { below: "Same numbers, so it’s ignored.", severity: "warning" },
  before: { below: "The arriving list is newer, so it wins.", severity: "good" },
  after: { below: "The arriving list is older, so it’s ignored.", severity: "good" },
  concurrent: { below: "Each has a bigger number. Keep both!", severity: "warning" },
};

interface Arrival {
  readonly to: NodeId;
  readonly stored: Version;
  readonly arriving: Version;
}

/** Returns the stored version that decides what happens to an arriving one: one that covers it, or else a concurrent one. */
const rivalOf = (stored: readonly Version[], arriving: Vector): Version | undefined =>
  stored.find(({ vector }) => covers(vector, arriving)) ??
  stored.find(({ vector }) => !covers(arriving, vector)) ??
  stored[0];

function drawLists({ to, stored, arriving }: Arrival, isDecided: boolean): Cards {
  const listRow = (title: string, { items, vector }: Version, other: Version) => {
    const tokens = items.map((text) => ({
      text,
      epoch: valueColor(text),
      ...(PICTURES[text] && { emblem: PICTURES[text] }),
    }));
    const head = { title, tokens, epoch: valueColor(items.join(", ")) };
    return rowOf(head, vector, isDecided ? other.vector : null);
  };
  return {
    type: "cards",
    title: `Which list does ${to} keep?`,
    rows: [
      listRow(isDecided ? "Had" : "Has", stored, arriving),
      listRow(isDecided ? "Got" : "Gets", arriving, stored),
    ],
    ...(isDecided ? VERDICTS[orderOf(stored.vector, arriving.vector)] : { below: "" }),
  };
}

/** Compares a stored list with one that is on its way, or else with the latest one that arrived. */
export const versions = defineMetric<Arrival | null>({
  id: "versions",
  current: true,
  start: () => null,
  step(latest, step) {
    const event = step.events.find((one) => one.type === "deliver");
    const { items, vector } = (event?.data.message ?? {}) as Partial<Letter>;
    const stored = vector && rivalOf(processes.contextBefore(step)?.versions ?? [], vector);
    if (!items || !stored) return latest;
    return { to: step.node!.spec.id, stored, arriving: { items, vector } };
  },
  read: () => [],
  figure(latest, { nodes, packets }) {
    if (nodes.length > MAX_ENTRIES) return null;
    for (const packet of packets.values()) {
      const { items, vector } = packet.message as Letter;
      const { id: to, versions: all = [] } = processes.getContext(nodes[packet.to]!) ?? {};
      const stored = rivalOf(all, vector);
      if (items && to && stored)
        return drawLists({ to, stored, arriving: { items, vector } }, false);
    }
    return latest && drawLists(latest, true);
  },
});

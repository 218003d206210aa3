/** How replicas of the five stores show, and what goes between them. Copies of one write have one colour everywhere. */
import {
  clientRenderer,
  describeOperation,
  fingerprint,
  formatValue,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Cell,
  type LegendEntry,
  type Message,
  type MessageStyles,
  type NodeId,
  type NodeRenderer,
  type NodeView,
  type Operation,
  type Row,
  type StateStyle,
  type Tag,
} from "#sdk";
import type { CausalContext, CausalDisk } from "./causality.ts";
import { formatVector, help, logEvents, rowHelp } from "./text.ts";
import type { GossipContext } from "./gossip.ts";
import type {
  Acknowledge,
  CausalUpdate,
  Compare,
  Delivered,
  Newer,
  Ordered,
  Submit,
  Update,
} from "./messages.ts";
import { isSequencer, type OrderContext, type OrderDisk } from "./order.ts";
import type { Store, StoreDisk } from "./store.ts";
import { REPLICA } from "./selectors.ts";

const replica = { role: "replica", tone: "follower", shape: "circle" } as const;
const unsettled = { role: "replica", tone: "candidate", shape: "dashed" } as const;
const client: StateStyle = { role: "client", tone: "client", shape: "rounded", legend: "client" };

/** How the replicas of a store show beside their copies. */
interface StoreStyle<C, D, M extends Message> {
  readonly stateStyles: Readonly<Record<string, StateStyle>>;
  readonly messages: MessageStyles<M>;
  readonly view?: (replica: C) => Partial<NodeView>;
  /** What a replica keeps beside its copies, up or down. */
  readonly keeps?: (disk: Partial<D>) => readonly Row[];
}

/** The presenters of all that takes part in a store. */
function renderersOf<C extends D, D extends StoreDisk, M extends Message>({
  stateStyles,
  messages,
  view,
  keeps,
}: StoreStyle<C, D, M>): Readonly<Record<string, NodeRenderer>> {
  const message = createMessageRenderer(messages);
  const holdings = (disk: Partial<D>) => {
    const copies = Object.entries(disk.copies ?? {}).toSorted(([a], [b]) => (a < b ? -1 : 1));
    return {
      cells: copies.map(([key, { value, stamp }]): Cell => ({
        text: `${key} ${formatValue(value)}`,
        column: key,
        epoch: colorOf(stamp),
        settled: true,
        title: `${key} = ${formatValue(value)}, written at ${stamp.by}`,
      })),
      fields: onDisk(
        ...copies.map(([key, { value, stamp }]): Row => [
          key,
          `${formatValue(value)} (${stamp.counter} ${stamp.by})`,
          rowHelp.key,
        ]),
        ...(keeps?.(disk) ?? []),
      ),
    };
  };
  return {
    [REPLICA]: createRenderer<C, D>({
      body: "database",
      stateStyles,
      logEvents,
      help,
      message,
      view: (context) => ({ ...view?.(context), ...holdings(context) }),
      down: holdings,
    }),
    client: clientRenderer(message),
  };
}

function colorOf({ counter, by }: Tag): number {
  return Math.abs(fingerprint(`${counter} ${by}`)) % 8;
}

// ── Strong and sequential ─────────────────────────────────────────────────────────────────────────────────────

const sequencer = { role: "sequencer", tone: "leader", shape: "hexagon", isLeader: true } as const;

const named = (who: NodeId, operation: Operation) => `${who} ${describeOperation(operation)}`;

const orderStyle: StoreStyle<OrderContext, OrderDisk, Submit | Ordered | Delivered> = {
  stateStyles: {
    settled: { ...replica, legend: "replica" },
    waiting: { ...unsettled, legend: "replica that waits for a number" },
    spreading: { ...replica, ring: "resend" },
  },
  messages: {
    Submit: {
      glyph: "triangle",
      tone: "candidate",
      label: (submit) => named(submit.client, submit.operation),
      legend: "Submit: wants a number",
    },
    Ordered: {
      glyph: "square",
      tone: "leader",
      label({ entries: [first, ...more] }) {
        const { index, client: who, operation } = first!;
        return `${index}: ${named(who, operation)}${more.length === 0 ? "" : ` +${more.length}`}`;
      },
      legend: "Ordered: a numbered operation",
    },
    Delivered: {
      glyph: "circle",
      tone: "follower",
      label: ({ upTo }) => `up to ${upTo}`,
      legend: "Delivered: up to this number",
    },
  },
  view(context) {
    const { early, delivered, pending } = context;
    const gap = early.filter(({ applied }) => !applied).length;
    return {
      ...(isSequencer(context) ? sequencer : {}),
      badge: {
        text: String(delivered),
        title: `has delivered everything up to number ${delivered}`,
      },
      ...(gap > 0
        ? { caption: plural(gap, "{n} waits for its turn", "{n} wait for their turn") }
        : pending !== null
          ? { caption: `${pending} waits for a number` }
          : {}),
    };
  },
  keeps({ delivered = 0, log = [], last = 0 }) {
    const entries = log.map(({ index, operation }) => `${index}: ${describeOperation(operation)}`);
    return [
      ["delivered", delivered],
      ...(last > 0
        ? ([
            ["last number", last],
            ["log", entries.join(", ") || "nothing"],
          ] as const)
        : []),
    ];
  },
};

// ── Causal ────────────────────────────────────────────────────────────────────────────────────────────────────

const causalStyle: StoreStyle<CausalContext, CausalDisk, CausalUpdate | Acknowledge> = {
  stateStyles: {
    settled: { ...replica, legend: "replica" },
    spreading: { ...unsettled, ring: "resend", legend: "replica whose write not everybody has" },
  },
  messages: {
    CausalUpdate: {
      glyph: "triangle",
      tone: "candidate",
      label: ({ key, value }) => `${key} ${formatValue(value)}`,
      legend: "a write, with its causes",
    },
    Acknowledge: { glyph: "circle", tone: "follower", label: "has it", legend: "Acknowledge" },
  },
  view({ seen, waiting }) {
    const count = Object.values(seen).reduce((sum, value) => sum + value, 0);
    const lacking = waiting.filter(({ applied }) => !applied).length;
    return {
      badge: { text: String(count), title: plural(count, "{n} write seen", "{n} writes seen") },
      ...(lacking > 0
        ? { caption: plural(lacking, "{n} waits for its causes", "{n} wait for their causes") }
        : {}),
    };
  },
  keeps({ seen = {}, outbox = [] }) {
    const writes = outbox.map(
      ({ origin, number, key, value }) => `${origin}.${number} ${key} ${formatValue(value)}`,
    );
    return [
      ["seen", formatVector(seen)],
      ["outbox", writes.join(", ") || "nothing"],
    ];
  },
};

// ── Eventual and weak ─────────────────────────────────────────────────────────────────────────────────────────

const gossipStyle: StoreStyle<GossipContext, StoreDisk, Update | Compare | Newer> = {
  stateStyles: {
    telling: { ...replica, legend: "replica" },
    comparing: { ...replica, ring: "round" },
  },
  messages: {
    Update: {
      glyph: "triangle",
      tone: "candidate",
      label: ({ key, copy }) => `${key} ${formatValue(copy.value)}`,
      legend: "Update: a write, sent once",
    },
    Compare: {
      glyph: "ring",
      tone: "leader",
      label: "compare",
      legend: "Compare: all that a replica has",
    },
    Newer: {
      glyph: "star",
      tone: "leader",
      label: ({ copies }) => `newer: ${Object.keys(copies).join(", ")}`,
      legend: "Newer: what it lacked",
    },
  },
};

// ── All five ──────────────────────────────────────────────────────────────────────────────────────────────────

interface Shown {
  readonly renderers: Readonly<Record<string, NodeRenderer>>;
  readonly legend: readonly LegendEntry[];
}

const ordered: Shown = {
  renderers: renderersOf(orderStyle),
  legend: createLegend(
    [
      { sequencer: { ...sequencer, legend: "sequencer: gives numbers" } },
      orderStyle.stateStyles,
      { client },
    ],
    orderStyle.messages,
  ),
};
const gossip = renderersOf(gossipStyle);
const { Update } = gossipStyle.messages;

export const styles: Readonly<Record<Store, Shown>> = {
  strong: ordered,
  sequential: ordered,
  causal: {
    renderers: renderersOf(causalStyle),
    legend: createLegend([causalStyle.stateStyles, { client }], causalStyle.messages),
  },
  eventual: {
    renderers: gossip,
    legend: createLegend([gossipStyle.stateStyles, { client }], gossipStyle.messages),
  },
  weak: {
    renderers: gossip,
    legend: createLegend([gossipStyle.stateStyles, { client }], { Update }),
  },
};

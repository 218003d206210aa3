/** How the five stores' replicas and messages look. A value has the same color everywhere. */
import {
  clientRenderer,
  formatValue,
  createLegend,
  createMessageRenderer,
  onDisk,
  valueColor,
  createRenderer,
  type Cell,
  type ClientReply,
  type ClientRequest,
  type LegendEntry,
  type Message,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
  type Operation,
  type Row,
  type StateStyle,
  type StoredRow,
} from "#sdk";
import type { CausalContext, CausalDisk } from "./causal-state.ts";
import { formatVector, help, logEvents, rowHelp } from "./text.ts";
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
import { isSequencer, type OrderContext, type OrderDisk } from "./ordered-state.ts";
import type { Store, StoreContext, StoreDisk } from "./state.ts";
import { REPLICA } from "./selectors.ts";
import { answerOf, isPartyKey, labelOf, pictureOf, questionOf, requestOf } from "./party.ts";

const replica = { role: "replica", tone: "follower", shape: "circle" } as const;
const blocked = { role: "replica", tone: "candidate", shape: "dashed" } as const;
const client: StateStyle = { role: "client", tone: "client", shape: "rounded", legend: "client" };

/** The parts of a replica's appearance that depend on its store. */
interface StoreStyle<C, D, M extends Message> {
  readonly stateStyles: Readonly<Record<string, StateStyle>>;
  readonly messages: MessageStyles<M>;
  /** Any `rows` are buffered writes, which appear after the copies if there is room. */
  readonly view?: (replica: C) => Partial<NodeView>;
  /** Returns the inspector rows for what the replica has on disk besides its copies. */
  readonly diskFields?: (disk: Partial<D>) => readonly Row[];
}

/** A replica has room for one picture per key. */
const PICTURES = 2;

/** Creates the renderers for a store's replicas and clients. A replica with nothing to report names its `model`. */
function renderersOf<C extends D, D extends StoreDisk, M extends Message>(
  model: string,
  { stateStyles, messages, view, diskFields }: StoreStyle<C, D, M>,
): Readonly<Record<string, NodeRenderer>> {
  const styled = createMessageRenderer(messages);
  const message: NodeRenderer["message"] = (sent, isBrief) => {
    const view = styled(sent, isBrief);
    const own = sent as ClientRequest | ClientReply;
    if (own.type === "ClientRequest") return { ...view, label: requestOf(own.operation) };
    return own.type === "ClientReply" && own.reads
      ? { ...view, label: formatValue(own.value) }
      : view;
  };
  const contents = (disk: Partial<D>, buffered: readonly StoredRow[] = []) => {
    const copies = Object.entries(disk.copies ?? {}).toSorted(([a], [b]) => (a < b ? -1 : 1));
    const rows = copies.map(([key, { value }]): StoredRow => ({ key, value: formatValue(value) }));
    return {
      photos: [...rows, ...buffered].slice(0, PICTURES).map(pictureOf),
      cells: copies.map(([key, { value, stamp }]): Cell => ({
        text: `${key} ${formatValue(value)}`,
        column: key,
        epoch: valueColor(formatValue(value)),
        settled: true,
        title: `${key} = ${formatValue(value)}, written at ${stamp.by}`,
      })),
      fields: onDisk(
        ...copies.map(([key, { value, stamp }]): Row => [
          key,
          `${formatValue(value)} (${stamp.counter} ${stamp.by})`,
          rowHelp.key,
        ]),
        ...(diskFields?.(disk) ?? []),
      ),
    };
  };
  return {
    [REPLICA]: createRenderer<C, D>({
      body: "database",
      room: { photos: PICTURES },
      stateStyles,
      logEvents,
      help,
      message,
      view(context) {
        const { rows: buffered, ...own } = view?.(context) ?? {};
        const isParty = Object.keys(context.copies).some(isPartyKey);
        return { ...(isParty && { caption: model }), ...own, ...contents(context, buffered) };
      },
      down: (disk) => contents(disk),
    }),
    client: { ...clientRenderer(message, questionOf), answer: answerOf },
  };
}

/** Gives a message the color of the value that it writes. */
function colorOf({ value }: { readonly value?: unknown }) {
  return value === undefined ? {} : { value: formatValue(value) };
}

/** Shows the writes that a replica has received but can't apply yet. */
function holding(writes: readonly Pick<Operation, "key" | "value">[]): Partial<NodeView> {
  const rows = writes.flatMap(({ key = "", value }) =>
    value === undefined ? [] : [{ key, value: formatValue(value), pending: true }],
  );
  const what = writes.length === 1 ? (rows[0]?.value ?? "a read") : `${writes.length} updates`;
  return writes.length === 0 ? {} : { rows, caption: `holding ${what}`, severity: "warning" };
}

// ── Strong and sequential ─────────────────────────────────────────────────────────────────────────────────────

const sequencer = { role: "sequencer", tone: "leader", shape: "hexagon", isLeader: true } as const;

const orderStyle: StoreStyle<OrderContext, OrderDisk, Submit | Ordered | Delivered> = {
  stateStyles: {
    idle: { ...replica, legend: "replica" },
    waiting: { ...blocked, legend: "replica waiting for a number" },
    replicating: { ...replica, ring: "resend" },
  },
  messages: {
    Submit: {
      glyph: "triangle",
      tone: "candidate",
      label: ({ operation }) => requestOf(operation),
      varies: ({ operation }) => colorOf(operation),
      legend: "Submit: requests a number",
    },
    Ordered: {
      glyph: "square",
      tone: "leader",
      label({ entries: [first, ...more] }) {
        const { index, operation } = first!;
        return `#${index} ${requestOf(operation)}${more.length === 0 ? "" : ` +${more.length}`}`;
      },
      varies: ({ entries }) => colorOf(entries[0]!.operation),
      legend: "Ordered: a numbered operation",
    },
    Delivered: {
      glyph: "circle",
      tone: "follower",
      label: ({ upTo }) => `ack #${upTo}`,
      legend: "Delivered: an acknowledgment",
    },
  },
  view(context) {
    const { early, delivered, pending } = context;
    return {
      ...(isSequencer(context) && { ...sequencer, caption: "sets the order" }),
      badge: { text: `#${delivered}`, title: `has applied every operation up to #${delivered}` },
      ...(pending !== null && { caption: "request waiting", severity: "warning" }),
      ...holding(early.filter(({ applied }) => !applied).map(({ entry }) => entry.operation)),
    };
  },
  diskFields({ delivered = 0, log = [], last = 0 }) {
    const entries = log.map(({ index, operation }) => `${index}: ${requestOf(operation)}`);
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
    idle: { ...replica, legend: "replica" },
    replicating: { ...replica, ring: "resend" },
  },
  messages: {
    CausalUpdate: {
      glyph: "triangle",
      tone: "candidate",
      label: labelOf,
      varies: colorOf,
      legend: "a write, with its dependencies",
    },
    Acknowledge: { glyph: "circle", tone: "follower", label: "ack", legend: "Acknowledge" },
  },
  view: ({ waiting }) =>
    holding(waiting.filter(({ applied }) => !applied).map(({ update }) => update)),
  diskFields({ seen = {}, outbox = [] }) {
    const writes = outbox.map(
      ({ origin, number, key, value }) => `${origin}:${number} ${key} ${formatValue(value)}`,
    );
    return [
      ["seen", formatVector(seen)],
      ["outbox", writes.join(", ") || "nothing"],
    ];
  },
};

// ── Eventual and weak ─────────────────────────────────────────────────────────────────────────────────────────

const gossipStyle: StoreStyle<StoreContext, StoreDisk, Update | Compare | Newer> = {
  stateStyles: {
    broadcasting: { ...replica, legend: "replica" },
    comparing: { ...replica, ring: "round" },
  },
  messages: {
    Update: {
      glyph: "triangle",
      tone: "candidate",
      label: ({ key, copy }) => labelOf({ key, value: copy.value }),
      varies: ({ copy }) => colorOf(copy),
      legend: "Update: a write, sent once",
    },
    Compare: {
      glyph: "ring",
      tone: "leader",
      label: "compare",
      legend: "Compare: a replica’s copies",
    },
    Newer: {
      glyph: "star",
      tone: "leader",
      label: ({ copies }) => `newer: ${Object.keys(copies).join(", ")}`,
      legend: "Newer: the copies that it was missing",
    },
  },
};

// ── All five ──────────────────────────────────────────────────────────────────────────────────────────────────

interface StoreView {
  readonly renderers: Readonly<Record<string, NodeRenderer>>;
  readonly legend: readonly LegendEntry[];
}

const ordered = (model: string): StoreView => ({
  renderers: renderersOf(model, orderStyle),
  legend: createLegend(
    [
      { sequencer: { ...sequencer, legend: "sequencer: orders operations" } },
      orderStyle.stateStyles,
      { client },
    ],
    orderStyle.messages,
  ),
});
const { Update } = gossipStyle.messages;

export const styles: Readonly<Record<Store, StoreView>> = {
  strong: ordered("linearizable"),
  sequential: ordered("sequential"),
  causal: {
    renderers: renderersOf("causal", causalStyle),
    legend: createLegend([causalStyle.stateStyles, { client }], causalStyle.messages),
  },
  eventual: {
    renderers: renderersOf("eventual", gossipStyle),
    legend: createLegend([gossipStyle.stateStyles, { client }], gossipStyle.messages),
  },
  weak: {
    renderers: renderersOf("weak", gossipStyle),
    legend: createLegend([gossipStyle.stateStyles, { client }], { Update }),
  },
};

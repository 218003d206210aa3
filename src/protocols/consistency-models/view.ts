/** How replicas of the five stores show, and what goes between them. Copies of one write have one colour everywhere. */
import type { Message, NodeId, Operation } from "../../kernel/behavior.ts";
import { fingerprint } from "../../kernel/chance.ts";
import { describeOperation, printValue } from "../../kernel/operation.ts";
import type { Cell, LegendEntry, NodeView, Presenter } from "../../sdk/view/view.ts";
import type { Tag } from "../../structures/siblings.ts";
import { plural } from "../../text/plural.ts";
import { clientPresenter } from "../client-view.ts";
import { legendOf, messageView, onDisk, presenterOf } from "../look.ts";
import type { MessageLooks, ModeLook, Row } from "../look.ts";
import type { CausalContext, CausalDisk } from "./causality.ts";
import { help, rowHelp } from "./en/help.ts";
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
import { notes, printVector } from "./en/notes.ts";
import { isSequencer, type OrderContext, type OrderDisk } from "./order.ts";
import type { Store, StoreDisk } from "./store.ts";
import { REPLICA } from "./world.ts";

const replica = { role: "replica", tone: "follower", shape: "circle" } as const;
const unsettled = { role: "replica", tone: "candidate", shape: "dashed" } as const;
const client: ModeLook = { role: "client", tone: "client", shape: "rounded", means: "client" };

/** How the replicas of a store show beside their copies. */
interface StoreLook<C, D, M extends Message> {
  readonly modes: Readonly<Record<string, ModeLook>>;
  readonly messages: MessageLooks<M>;
  readonly view?: (replica: C) => Partial<NodeView>;
  /** What a replica keeps beside its copies, up or down. */
  readonly keeps?: (disk: Partial<D>) => readonly Row[];
}

/** The presenters of all that takes part in a store. */
function presentersOf<C extends D, D extends StoreDisk, M extends Message>({
  modes,
  messages,
  view,
  keeps,
}: StoreLook<C, D, M>): Readonly<Record<string, Presenter>> {
  const message = messageView(messages);
  const holdings = (disk: Partial<D>) => {
    const copies = Object.entries(disk.copies ?? {}).toSorted(([a], [b]) => (a < b ? -1 : 1));
    return {
      cells: copies.map(([key, { value, stamp }]): Cell => ({
        text: `${key} ${printValue(value)}`,
        column: key,
        epoch: colourOf(stamp),
        settled: true,
        title: `${key} = ${printValue(value)}, written at ${stamp.by}`,
      })),
      fields: onDisk(
        ...copies.map(([key, { value, stamp }]): Row => [
          key,
          `${printValue(value)} (${stamp.counter} ${stamp.by})`,
          rowHelp.key,
        ]),
        ...(keeps?.(disk) ?? []),
      ),
    };
  };
  return {
    [REPLICA]: presenterOf<C, D>({
      modes,
      notes,
      help,
      message,
      view: (context) => ({ ...view?.(context), ...holdings(context) }),
      down: holdings,
    }),
    client: clientPresenter(message),
  };
}

function colourOf({ counter, by }: Tag): number {
  return Math.abs(fingerprint(`${counter} ${by}`)) % 8;
}

// ── Strong and sequential ─────────────────────────────────────────────────────────────────────────────────────

const sequencer = { role: "sequencer", tone: "leader", shape: "hexagon", crown: true } as const;

const named = (who: NodeId, operation: Operation) => `${who} ${describeOperation(operation)}`;

const orderLook: StoreLook<OrderContext, OrderDisk, Submit | Ordered | Delivered> = {
  modes: {
    settled: { ...replica, means: "replica" },
    waiting: { ...unsettled, means: "replica that waits for a number" },
    spreading: { ...replica, ring: "resend" },
  },
  messages: {
    Submit: {
      glyph: "triangle",
      tone: "candidate",
      label: (submit) => named(submit.client, submit.operation),
      means: "Submit: wants a number",
    },
    Ordered: {
      glyph: "square",
      tone: "leader",
      label({ entries: [first, ...more] }) {
        const { index, client: who, operation } = first!;
        return `${index}: ${named(who, operation)}${more.length === 0 ? "" : ` +${more.length}`}`;
      },
      means: "Ordered: a numbered operation",
    },
    Delivered: {
      glyph: "circle",
      tone: "follower",
      label: ({ upTo }) => `up to ${upTo}`,
      means: "Delivered: up to this number",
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

const causalLook: StoreLook<CausalContext, CausalDisk, CausalUpdate | Acknowledge> = {
  modes: {
    settled: { ...replica, means: "replica" },
    spreading: { ...unsettled, ring: "resend", means: "replica whose write not everybody has" },
  },
  messages: {
    CausalUpdate: {
      glyph: "triangle",
      tone: "candidate",
      label: ({ key, value }) => `${key} ${printValue(value)}`,
      means: "a write, with its causes",
    },
    Acknowledge: { glyph: "circle", tone: "follower", label: "has it", means: "Acknowledge" },
  },
  view({ seen, waiting }) {
    const count = Object.values(seen).reduce((sum, each) => sum + each, 0);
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
      ({ origin, number, key, value }) => `${origin}.${number} ${key} ${printValue(value)}`,
    );
    return [
      ["seen", printVector(seen)],
      ["outbox", writes.join(", ") || "nothing"],
    ];
  },
};

// ── Eventual and weak ─────────────────────────────────────────────────────────────────────────────────────────

const gossipLook: StoreLook<GossipContext, StoreDisk, Update | Compare | Newer> = {
  modes: { telling: { ...replica, means: "replica" }, comparing: { ...replica, ring: "round" } },
  messages: {
    Update: {
      glyph: "triangle",
      tone: "candidate",
      label: ({ key, copy }) => `${key} ${printValue(copy.value)}`,
      means: "Update: a write, sent once",
    },
    Compare: {
      glyph: "ring",
      tone: "leader",
      label: "compare",
      means: "Compare: all that a replica has",
    },
    Newer: {
      glyph: "star",
      tone: "leader",
      label: ({ copies }) => `newer: ${Object.keys(copies).join(", ")}`,
      means: "Newer: what it lacked",
    },
  },
};

// ── All five ──────────────────────────────────────────────────────────────────────────────────────────────────

interface Shown {
  readonly presenters: Readonly<Record<string, Presenter>>;
  readonly legend: readonly LegendEntry[];
}

const ordered: Shown = {
  presenters: presentersOf(orderLook),
  legend: legendOf(
    [
      { sequencer: { ...sequencer, means: "sequencer: gives numbers" } },
      orderLook.modes,
      { client },
    ],
    orderLook.messages,
  ),
};
const gossip = presentersOf(gossipLook);
const { Update } = gossipLook.messages;

export const looks: Readonly<Record<Store, Shown>> = {
  strong: ordered,
  sequential: ordered,
  causal: {
    presenters: presentersOf(causalLook),
    legend: legendOf([causalLook.modes, { client }], causalLook.messages),
  },
  eventual: {
    presenters: gossip,
    legend: legendOf([gossipLook.modes, { client }], gossipLook.messages),
  },
  weak: { presenters: gossip, legend: legendOf([gossipLook.modes, { client }], { Update }) },
};

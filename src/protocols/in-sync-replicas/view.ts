/** Draws each broker as its copy of the log, in which the entries above the high watermark are still pending. */
import {
  clientRenderer,
  clientStyle,
  createLegend,
  createMessageRenderer,
  createRenderer,
  onDisk,
  valueColor,
  type ClientContext,
  type ClientRequest,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeRenderer,
  type NodeView,
  type Snapshot,
  type StateStyle,
} from "#sdk";
import type { Controller } from "./controller.ts";
import { CONTROLLER, REPLICA, type Entry, type ReplicationMessage } from "./messages.ts";
import type { Reader } from "./reader.ts";
import { hasEnoughReplicas, type Replica, type Stored } from "./replica.ts";
import { itemOf, logEvents } from "./text.ts";

/** The number of entries shown at the end of each log. */
const ENTRIES = 2;

const request = { glyph: "triangle", tone: "follower", label: "fetch", legend: "fetch" } as const;
const metadata = { glyph: "ring", tone: "plain", legend: "heartbeat and its reply" } as const;
const records = {
  glyph: "square",
  tone: "leader",
  legend: "events",
  label: ({ entries }: { entries: readonly Entry[] }) =>
    entries.length === 1 ? entries[0]!.key : `${entries.length} events`,
  varies: ({ entries }: { entries: readonly Entry[] }) =>
    entries.length === 1 ? { value: entries[0]!.key } : {},
} as const;

const messages: MessageStyles<ReplicationMessage> = {
  Heartbeat: { ...metadata, label: "heartbeat" },
  LeaderAndIsr: { ...metadata, label: ({ partition }) => `leader: ${partition.leader ?? "none"}` },
  AlterPartition: {
    glyph: "star",
    tone: "candidate",
    label: "change the ISR",
    legend: "ISR change",
  },
  ReplicaFetch: request,
  ReplicaRecords: records,
  DivergingEpoch: {
    glyph: "cross",
    tone: "candidate",
    label: ({ end }) => `keep ${end}`,
    legend: "logs differ",
  },
  Fetch: request,
  Records: records,
  NotLeader: { glyph: "circle", tone: "plain", label: "not the leader", legend: "redirect" },
};
const styled = createMessageRenderer(messages);

function message(sent: Message): MessageView {
  const key = sent.type === "ClientRequest" ? (sent as ClientRequest).operation.key : undefined;
  return { ...styled(sent), ...(key !== undefined && { label: key, value: key }) };
}

const stateStyles = {
  producer: { ...clientStyle, legend: "producer" },
  leader: { role: "leader", tone: "leader", shape: "hexagon", isLeader: true, legend: "leader" },
  follower: { role: "follower", tone: "follower", shape: "hexagon", legend: "follower" },
  online: { role: "controller", tone: "plain", shape: "square", legend: "controller" },
  offline: { role: "controller", tone: "candidate", shape: "square" },
  reading: { role: "consumer", tone: "follower", shape: "circle", legend: "consumer" },
} satisfies Record<string, StateStyle>;
const shared = { stateStyles, logEvents, message };

function tapesOf({ log = [], highWatermark = 0 }: Partial<Stored>): NonNullable<NodeView["tapes"]> {
  const first = Math.max(0, log.length - ENTRIES);
  const entries = log.slice(first).map(({ key, epoch }, i) => ({
    text: key,
    ink: key,
    title: `The ${itemOf(key)} order, at offset ${first + i}, from leader epoch ${epoch}`,
    ...(first + i >= highWatermark && { state: "pending" as const }),
  }));
  return [{ label: "P0", first, entries }];
}

const stored = ({ log = [], highWatermark = 0, partition }: Partial<Stored>) =>
  onDisk({
    events: log.length,
    "high watermark": highWatermark,
    "leader epoch": partition?.epoch ?? 1,
  });

const replica = createRenderer<Replica, Stored>({
  body: "broker",
  room: { tapes: { count: 1, entries: ENTRIES, wide: true } },
  ...shared,
  view(context, stateName) {
    if (stateName === "leader" && !hasEnoughReplicas(context))
      return { tapes: tapesOf(context), caption: "refusing events", severity: "bad" };
    const isInSync = context.partition.isr.includes(context.id);
    const caption = stateName === "leader" ? "leader" : isInSync ? "follower" : "out of sync";
    return { tapes: tapesOf(context), caption, ...(!isInSync && { severity: "warning" }) };
  },
  fields: stored,
  down: (disk) => ({ tapes: tapesOf(disk), fields: stored(disk) }),
});

const controller = createRenderer<Controller>({
  body: "server",
  room: { rows: 3 },
  ...shared,
  view: ({ replicas, partition: { leader, isr } }) => ({
    rows: replicas.map((id) =>
      isr.includes(id)
        ? { value: "ISR", text: id, title: `${id} is an in-sync replica` }
        : { value: "out", text: `${id}: out`, pending: true, title: `${id} is out of sync` },
    ),
    ...(leader === null
      ? { caption: "no leader", severity: "bad" }
      : { caption: `${isr.length} in sync` }),
  }),
  fields: ({ partition: { leader, epoch, isr } }) =>
    onDisk({ leader: leader ?? "none", "leader epoch": epoch, "in-sync replicas": isr.join(", ") }),
});

const reader = createRenderer<Reader>({
  body: "server",
  room: { cells: 1 },
  ...shared,
  view: ({ recent }) => ({
    caption: recent.length > 0 ? `shipped the ${itemOf(recent.at(-1)!)}` : "waiting",
    cells: recent.map((key) => ({
      text: key,
      epoch: valueColor(key),
      settled: true,
      title: `The ${itemOf(key)} was shipped`,
    })),
  }),
  fields: ({ offset }) => onDisk({ "next offset": offset }),
});

const standardClient = clientRenderer(message);

const customer: NodeRenderer = {
  ...standardClient,
  answer: ({ operation, outcome }) => ({
    text: outcome === "ok" ? `${operation.key} ordered!` : "Did it work?",
    note: undefined,
  }),
  view(state, node) {
    const { value, context } = state as Snapshot<ClientContext>;
    const caption = value !== "idle" && `One ${itemOf(context.operation!.key!)}, please`;
    return { ...standardClient.view(state, node), ...(caption && { caption }) };
  },
};

export const renderers: Readonly<Record<string, NodeRenderer>> = {
  client: customer,
  [REPLICA]: replica,
  [CONTROLLER]: controller,
  reader,
};

export const legend = createLegend([stateStyles], messages);

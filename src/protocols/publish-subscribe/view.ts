/** Draws the broker as its logs, with a flag at each committed offset, and each mailer with the coupons that it sent. */
import {
  clientRenderer,
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  valueColor,
  type Cell,
  type Message,
  type MessageStyles,
  type MessageView,
  type ClientRequest,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
} from "#sdk";
import type { Broker, Stored } from "./broker.ts";
import type { Consumer } from "./consumer.ts";
import { logEvents, partitionNames } from "./text.ts";
import type { Entry, TopicMessage } from "./messages.ts";
import { MAIL } from "./metrics.ts";
import type { Subscriber } from "./subscriber.ts";

/** With more partitions or consumers than this, the drawing leaves out details so that all of them fit. */
const MAX_DETAILED = 4;
/** The number of entries shown at the end of each log. */
const ENTRIES = 6;

const event = { glyph: "square", tone: "leader", legend: "events" } as const;
const request = {
  glyph: "triangle",
  tone: "follower",
  legend: "fetch, commit, subscribe",
} as const;
const answer = { glyph: "circle", tone: "follower", legend: "reply" } as const;
const rebalance = { glyph: "star", tone: "candidate", legend: "rebalance" } as const;

const named = (claims: readonly { partition: number }[]) =>
  partitionNames(claims.map(({ partition }) => partition));
const brief = (claims: readonly { partition: number }[]) =>
  claims.length > 3 ? `${claims.length} partitions` : named(claims);

const messages: MessageStyles<TopicMessage> = {
  Subscribe: { ...request, label: "subscribe" },
  Subscribed: { ...answer, label: "ok" },
  Notify: {
    ...event,
    label: ({ entry }) => entry.key,
    varies: ({ entry }) => ({ value: entry.key }),
  },
  Fetch: { ...request, label: "fetch" },
  Records: {
    ...event,
    label: ({ entries }) => (entries.length > 1 ? `${entries.length} events` : entries[0]!.key),
    varies: ({ entries }) => (entries.length > 1 ? {} : { value: entries[0]!.key }),
  },
  OffsetCommit: { ...request, label: ({ offset }) => `commit ${offset}` },
  CommitReply: {
    ...answer,
    label: "ok",
    varies: ({ ok }) =>
      ok ? {} : { label: "refused: old generation", glyph: "cross", tone: "traitor" },
  },
  Heartbeat: { glyph: "ring", tone: "plain", label: "heartbeat", legend: "heartbeat" },
  Rejoin: { ...rebalance, label: "rejoin" },
  JoinGroup: { ...rebalance, label: "join" },
  Assignment: { ...rebalance, label: ({ claims }) => `take ${brief(claims) || "nothing"}` },
};
const styled = createMessageRenderer(messages);

/** Styles a message, and gives a publish request the color of its key. */
function message(sent: Message): MessageView {
  const key = sent.type === "ClientRequest" ? (sent as ClientRequest).operation.key : undefined;
  return { ...styled(sent), ...(key !== undefined && { value: key }) };
}

const member = { role: "consumer", tone: "follower", shape: "circle", legend: "consumer" } as const;
const plain = { role: "listener", tone: "follower", shape: "square" } as const;
const stateStyles = {
  producer: { ...clientStyle, legend: "producer" },
  stable: { role: "topic", tone: "leader", shape: "hexagon", legend: "broker" },
  rebalancing: { role: "topic", tone: "leader", shape: "hexagon" },
  fetching: member,
  processing: { ...member, ring: "work" },
  committing: member,
  idle: { ...member, tone: "candidate", shape: "dashed", legend: "consumer that isn’t reading" },
  subscribing: plain,
  listening: { ...plain, legend: "plain subscriber" },
} satisfies Record<string, StateStyle>;
const shared = { stateStyles, logEvents, message };

/** Draws each partition as a tape. An entry turns pale once every group has committed it. */
function tapesOf({ logs = [], groups = {} }: Partial<Stored>): NonNullable<NodeView["tapes"]> {
  return logs.map((log, p) => {
    const readers = Object.values(groups).map(({ owners, committed }) => {
      const node = owners[p]?.id;
      return { name: node ?? "no owner", offset: committed[p]!, ...(node && { node }) };
    });
    const entries = log.slice(-ENTRIES).map(({ offset, key }) => ({
      text:
        logs.length > MAX_DETAILED || offset > 99
          ? `${offset}`
          : `${offset}${log.length <= 10 ? ":" : ""} ${key}`,
      ink: key,
      title: `${key}’s event, at offset ${offset} of P${p}`,
      ...(readers.every((reader) => offset < reader.offset) && { state: "consumed" as const }),
    }));
    return { label: `P${p}`, first: log.length - entries.length, entries, readers };
  });
}

const stored = ({ logs = [], groups = {} }: Partial<Stored>) =>
  onDisk(
    { "events by partition": logs.map(({ length }) => length).join(" ") || "none" },
    ...Object.values(groups).map(({ name, generation, owners, committed }) => ({
      [`${name}: generation`]: generation,
      [`${name}: owners`]: owners.map((owner) => owner?.id ?? "–").join(" "),
      [`${name}: committed offsets`]: committed.join(" "),
    })),
  );

const broker = createRenderer<Broker, Stored>({
  body: "broker",
  room: {}, // `renderersFor` sizes this for the topic.
  ...shared,
  view: (topic, stateName) => ({
    tapes: tapesOf(topic),
    ...(stateName === "stable"
      ? { caption: "topic: orders" }
      : { caption: "rebalancing", severity: "warning" }),
  }),
  fields: stored,
  down: (disk) => ({ tapes: tapesOf(disk), fields: stored(disk) }),
});

const cellOf = ({ key, offset, partition }: Entry, settled: boolean): Cell => ({
  text: key,
  epoch: valueColor(key),
  settled,
  title: `${key}’s event at offset ${offset} of P${partition}, ${settled ? "processed" : "not processed yet"}`,
});

/** Numbers a coupon while there is room, so that one customer's two orders don't look like a duplicate. */
const ticketOf = ({ key }: Entry) => ({ text: key });

function statusOf(
  { group, claims, batch, recent, commit, join }: Consumer,
  stateName: string,
): Pick<NodeView, "caption" | "severity"> {
  const loading = brief(claims.filter(({ ready }) => !ready));
  const [doing, did] = group === MAIL ? ["emailing", "emailed"] : ["counting for", "counted for"];
  if (stateName === "idle" && join) return { caption: "joining", severity: "warning" };
  if (stateName === "idle" && loading) return { caption: "stalled: setup", severity: "bad" };
  if (stateName === "idle") return { caption: "no partition" };
  if (loading) return { caption: `setup ${loading}`, severity: "warning" };
  if (stateName === "processing") return { caption: `${doing} ${batch[0]!.key}` };
  if (commit) return { caption: `committing ${commit.offset}` };
  const last = recent.at(-1);
  return last ? { caption: `${did} ${last.key}`, severity: "good" } : {};
}

const consumer = createRenderer<Consumer>({
  body: "server",
  room: {}, // `renderersFor` sizes this for the group.
  ...shared,
  view(context, stateName) {
    const { group, generation, claims, batch, recent } = context;
    const offsets = claims.map((it) => `P${it.partition}: ${it.offset}`).join(", ") || "none";
    return {
      role: group,
      ...statusOf(context, stateName),
      ...(claims.length > 0 && { badge: { text: brief(claims), title: `owns ${named(claims)}` } }),
      cells: [
        ...(group === MAIL ? [] : recent.map((one) => cellOf(one, true))),
        ...batch.map((one) => cellOf(one, false)),
      ],
      ...(group === MAIL && { tickets: recent.slice(-2).map(ticketOf) }),
      fields: inMemory({ generation, "next offsets": offsets }),
    };
  },
});

const subscriber = createRenderer<Subscriber>({
  body: "server",
  room: { cells: 1 },
  ...shared,
  view: ({ recent }) => ({
    caption: recent.length > 0 ? "listening" : "nothing to show",
    cells: recent.map((entry) => cellOf(entry, true)),
  }),
});

const producer: NodeRenderer = { ...clientRenderer(message), body: "crowd", room: { status: 0 } };

/** Returns the renderers for a topic and a group of the given sizes, which decide how much room the nodes need. */
export function renderersFor(partitions: number, consumers: number): Record<string, NodeRenderer> {
  const tapes =
    partitions > MAX_DETAILED
      ? { count: partitions, entries: ENTRIES }
      : ({ count: partitions, entries: ENTRIES, readers: true, wide: true } as const);
  const room = consumers > MAX_DETAILED ? {} : ({ cells: 1, tickets: true } as const);
  return {
    client: producer,
    broker: { ...broker, room: { tapes } },
    consumer: { ...consumer, room },
    subscriber,
  };
}

export const legend = createLegend([stateStyles], messages);

/** How the producer, the broker, its subscribers and their messages show. */
import {
  clientRenderer,
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import type { Broker, Stored } from "./broker.ts";
import type { Consumer } from "./consumer.ts";
import { logEvents, partitionNames } from "./text.ts";
import type { TopicMessage } from "./messages.ts";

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
  Notify: { ...event, label: ({ entry }) => entry.key },
  Fetch: { ...request, label: "fetch" },
  Records: {
    ...event,
    label: ({ entries }) => (entries.length > 1 ? `${entries.length} events` : entries[0]!.key),
  },
  OffsetCommit: { ...request, label: ({ offset }) => `commit ${offset}` },
  CommitReply: {
    ...answer,
    label: "ok",
    varies: ({ ok }) => (ok ? {} : { label: "refused", glyph: "cross", tone: "traitor" }),
  },
  Heartbeat: { glyph: "ring", tone: "plain", label: "heartbeat", legend: "heartbeat" },
  Rejoin: { ...rebalance, label: "rejoin" },
  JoinGroup: { ...rebalance, label: "join" },
  Assignment: { ...rebalance, label: ({ claims }) => `take ${brief(claims) || "nothing"}` },
};
const message = createMessageRenderer(messages);

const member = { role: "consumer", tone: "follower", shape: "circle", legend: "consumer" } as const;
const plain = { role: "listener", tone: "follower", shape: "square" } as const;
const stateStyles = {
  producer: { ...clientStyle, legend: "producer" },
  stable: { role: "topic", tone: "leader", shape: "hexagon", legend: "broker" },
  rebalancing: { role: "topic", tone: "leader", shape: "hexagon" },
  fetching: member,
  processing: { ...member, ring: "work" },
  committing: member,
  idle: { ...member, tone: "candidate", shape: "dashed", legend: "consumer that cannot read" },
  subscribing: plain,
  listening: { ...plain, legend: "plain subscriber" },
} satisfies Record<string, StateStyle>;
const shared = { stateStyles, logEvents, message };

const stored = ({ logs = [], groups = {} }: Partial<Stored>) => ({
  fields: onDisk(
    { "events by partition": logs.map(({ length }) => length).join(" ") || "none" },
    ...Object.values(groups).map(({ name, generation, owners, committed }) => ({
      [`${name}: generation`]: generation,
      [`${name}: owners`]: owners.map((owner) => owner?.id ?? "–").join(" "),
      [`${name}: committed offsets`]: committed.join(" "),
    })),
  ),
});

const broker = createRenderer<Broker, Stored>({
  body: "broker",
  ...shared,
  view: (topic, stateName) => ({
    ...stored(topic),
    ...(stateName !== "stable" && { caption: stateName }),
  }),
  down: stored,
});

const consumer = createRenderer<Consumer>({
  body: "server",
  ...shared,
  view({ group, generation, claims, batch, join }, stateName) {
    const offsets = claims.map((it) => `P${it.partition}: ${it.offset}`).join(", ") || "none";
    const loading = brief(claims.filter(({ ready }) => !ready));
    const idle = join ? "joining" : claims.length > 0 ? "setup" : "no partition";
    return {
      role: group,
      ...(loading && { caption: `setup ${loading}` }),
      ...(stateName === "idle" && { caption: idle }),
      ...(claims.length > 0 && { badge: { text: brief(claims), title: `holds ${named(claims)}` } }),
      cells: batch.map(({ offset, key, partition }) => ({
        text: batch.length > 1 ? `${offset}` : `${offset} ${key}`,
        epoch: partition + 1,
        settled: false,
        title: `${key}’s event at offset ${offset} of P${partition}, not processed yet`,
      })),
      fields: inMemory({ generation, "next offsets": offsets }),
    };
  },
});

const subscriber = createRenderer({ body: "server", ...shared, view: () => ({}) });

export const renderers = { client: clientRenderer(message), broker, consumer, subscriber };
export const legend = createLegend([stateStyles], messages);

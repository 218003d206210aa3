/**
 * A broker with one topic. It appends each event to a partition's log, which consumer groups fetch from (Kreps et al. 2011), and sends it
 * once to each plain subscriber. It also coordinates the groups as in Kafka's classic protocol, except that it computes the assignment itself.
 */
import {
  MINUTE,
  protocol,
  ruleOn,
  numberOf,
  type ClientRequest,
  type NodeId,
  type ProtocolNode,
  type Received,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { assign, emptyGroup, join, remove, type Group } from "./group.ts";
import type { Entry, Msg, TopicMessage } from "./messages.ts";

/** With this rule off, the broker stores every commit, even from a consumer that has lost the partition. */
export const FENCE = "fence-old-member";

/** What the broker has on disk. */
export interface Stored {
  readonly logs: readonly (readonly Entry[])[];
  readonly groups: Readonly<Record<string, Group>>;
  /** The number of the latest request, by sender and type. Older ones are dropped, since the network may reorder them. */
  readonly seen: Readonly<Record<string, number>>;
}

export interface Broker extends Stored, Settings {
  readonly subscribers: readonly NodeId[];
  /** The fetches that are waiting for events. */
  readonly fetches: readonly Received<Msg<"Fetch">>[];
}

export const emptyTopic = (partitions: number, groups: readonly string[]): Stored => ({
  logs: Array.from({ length: partitions }, () => []),
  groups: Object.fromEntries(groups.map((name) => [name, emptyGroup(name, partitions)])),
  seen: {},
});

type BrokerNode = ProtocolNode<TopicMessage, typeof logEvents, Broker>;
type Numbered = Received<ClientRequest | Msg<"JoinGroup"> | Msg<"OffsetCommit">>;
/** A message that concerns one consumer. */
type MemberRef = Readonly<{ group: string; from: NodeId }>;

const memberOf = ({ groups }: Broker, { group, from }: MemberRef) =>
  groups[group]!.members.find(({ id }) => id === from);
const sequenceOf = (request: Numbered) => ("op" in request ? request.op : request.seq);
const channelOf = ({ from, type }: Numbered) => `${from} ${type}`;
const isRebalancing = ({ groups }: Broker) =>
  Object.values(groups).some((group) => group.rebalancing);

function renewSession(node: BrokerNode, { group, from }: MemberRef): void {
  const timeout = numberOf(node.context.parameters["session"]);
  node.setTimer("sessionTimeout", timeout, { id: from, data: { group, member: from } });
}

/** Starts or cancels the timer that limits the wait for a member that sends heartbeats but never joins. */
function updateRebalanceTimer(node: BrokerNode, { name, rebalancing }: Group): void {
  if (rebalancing) node.setTimer("rebalanceTimeout", MINUTE, { id: name, data: { group: name } });
  else node.cancelTimer(name);
}

/** Stores a group whose membership has changed, and completes its rebalance if every member has joined. */
function updateGroup(node: BrokerNode, changed: Group): void {
  const { groups } = node.context;
  const completes = changed.rebalancing && changed.members.every(({ answer }) => !answer);
  const group = completes ? assign(changed) : changed;
  const { name, generation, members, rebalancing } = group;
  node.assign({ groups: { ...groups, [name]: group } });
  if (completes || rebalancing !== groups[name]!.rebalancing) updateRebalanceTimer(node, group);
  if (!completes) return;
  node.log("rebalanced", { group: name, generation });
  for (const { id, answer } of members) node.send(id, answer!);
}

const { machine, action } = protocol<TopicMessage, typeof logEvents, Broker>()({
  initialContext: ({ config, settings }) => ({
    ...(config as Stored),
    ...settings,
    subscribers: [],
    fetches: [],
  }),
  durable: ["logs", "groups", "seen"],
  guards: {
    "is new": ({ seen }, request: Numbered) =>
      sequenceOf(request) > (seen[channelOf(request)] ?? 0),
    "is the latest": ({ seen }, request: Numbered) =>
      sequenceOf(request) >= (seen[channelOf(request)] ?? 0),
    "a group rebalances": isRebalancing,
    "no group rebalances": (broker) => !isRebalancing(broker),
  },
});

/** Runs at boot. After a restart, each member gets a full session timeout to check in. */
const startGroupTimers = action((node) => {
  for (const group of Object.values(node.context.groups)) {
    updateRebalanceTimer(node, group);
    for (const { id } of group.members) renewSession(node, { group: group.name, from: id });
  }
});

const markSeen = action((node, request: Numbered) =>
  node.assign({ seen: { ...node.context.seen, [channelOf(request)]: sequenceOf(request) } }),
);

const append = action((node, { op, operation }: ClientRequest) => {
  const { logs, subscribers } = node.context;
  const key = operation.key!;
  // This hash is easy to follow by eye: A is 0, B is 1, and so on.
  const partition = ((key.codePointAt(0)! - 1) % 32) % logs.length;
  const entry = { partition, offset: logs[partition]!.length, key, op };
  node.assign({ logs: logs.with(partition, [...logs[partition]!, entry]) });
  node.log("appended", entry);
  node.send(subscribers, { type: "Notify", entry });
});

const acknowledge = action((node, { op }: ClientRequest) =>
  node.reply({ type: "ClientReply", ok: true, value: null, leader: null, op }),
);

const subscribe = action((node, { from }: Received<Msg<"Subscribe">>) => {
  node.assign({ subscribers: [...new Set([...node.context.subscribers, from])] });
  node.reply({ type: "Subscribed" });
});

const holdFetch = action((node, fetch: Received<Msg<"Fetch">>) => {
  const others = node.context.fetches.filter(({ from }) => from !== fetch.from);
  node.assign({ fetches: [...others, fetch] });
});

/**
 * Answers every fetch that has enough events. A batch comes from the partition with the oldest event, even if another partition
 * has more, because otherwise a busy partition would starve a quiet one.
 */
const answerFetches = action((node) => {
  const { fetches, logs } = node.context;
  const waiting: Received<Msg<"Fetch">>[] = [];
  for (const fetch of fetches) {
    const { from, positions, least, most } = fetch;
    const batches = positions.map((at) => logs[at.partition]!.slice(at.offset, at.offset + most));
    const [entries] = batches
      .filter(({ length }) => length > 0)
      .toSorted((a, b) => a[0]!.op - b[0]!.op);
    if (entries && batches.some(({ length }) => length >= least))
      node.send(from, { type: "Records", entries });
    else waiting.push({ ...fetch, least: most });
  }
  node.assign({ fetches: waiting });
});

const commitOffset = action((node, request: Received<Msg<"OffsetCommit">>) => {
  const { group, from: member, partition, offset, since, seq } = request;
  const { groups, logs } = node.context;
  const old = groups[group]!;
  const owner = old.owners[partition];
  const ok = (owner?.id === member && owner.since === since) || !ruleOn(node.context, FENCE);
  if (ok) {
    const committed = old.committed.with(partition, offset);
    node.assign({ groups: { ...groups, [group]: { ...old, committed } } });
  }
  const lag = logs[partition]!.length - offset;
  node.log(ok ? "committed" : "fenced", { group, member, partition, offset, lag });
  node.reply({ type: "CommitReply", seq, ok });
});

const admitMember = action((node, request: Received<Msg<"JoinGroup">>) => {
  const { group, from, seq } = request;
  const member = memberOf(node.context, request);
  renewSession(node, request);
  if (member?.seq !== seq) updateGroup(node, join(node.context.groups[group]!, from, request));
  else if (member.answer) node.reply(member.answer);
});

const receiveHeartbeat = action((node, heartbeat: Received<Msg<"Heartbeat">>) => {
  const { generation, rebalancing } = node.context.groups[heartbeat.group]!;
  const removed = !memberOf(node.context, heartbeat);
  if (!removed) renewSession(node, heartbeat);
  if (removed || rebalancing || generation !== heartbeat.generation)
    node.reply({ type: "Rejoin", generation: heartbeat.generation, removed });
});

/** A session timeout removes the member that it names. A rebalance timeout removes every member that hasn't rejoined. */
const removeExpired = action((node, timer: { group: string; member?: NodeId }) => {
  const group = node.context.groups[timer.group]!;
  const expired = group.members
    .filter(({ id, answer }) => (timer.member ? id === timer.member : answer))
    .map(({ id }) => id);
  for (const member of expired) node.log("removed", { member });
  if (expired.length > 0) updateGroup(node, remove(group, expired));
});

/** The broker. Its node's `config` is an {@link emptyTopic}. */
export const brokerNode = machine({
  id: "broker",
  entry: startGroupTimers,
  on: {
    ClientRequest: [
      { guard: "is new", actions: [markSeen, append, acknowledge, answerFetches] },
      { guard: "is the latest", actions: acknowledge },
    ],
    Subscribe: { actions: subscribe },
    Fetch: { actions: [holdFetch, answerFetches] },
    OffsetCommit: { guard: "is the latest", actions: [markSeen, commitOffset] },
    JoinGroup: { guard: "is the latest", actions: [markSeen, admitMember] },
    Heartbeat: { actions: receiveHeartbeat },
    sessionTimeout: { actions: removeExpired },
    rebalanceTimeout: { actions: removeExpired },
  },
  initial: "stable",
  states: {
    stable: { always: { guard: "a group rebalances", target: "rebalancing" } },
    rebalancing: { always: { guard: "no group rebalances", target: "stable" } },
  },
});

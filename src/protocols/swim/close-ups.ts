/** Close-ups of what the group believes about one member, of two conflicting updates, and of the load. */
import {
  defineChecks,
  figureMetric,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import type { MemberStatus, Status, SwimMessage, Update } from "./messages.ts";
import { overrides } from "./overrides.ts";
import { protocolPeriod } from "./parameters.ts";
import { believedStatus, getContext } from "./selectors.ts";
import type { MemberContext } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, SwimMessage>();

/** The most players that a picture has room for. */
export const MAX_PLAYERS = 8;

export interface Beliefs {
  readonly holders: readonly { readonly id: NodeId; readonly status: Status }[];
}

/** Lists the status that each other member has for the one that last crashed or paused. */
export const beliefs = defineMetric<NodeId | null>({
  id: "beliefs",
  current: true,
  start: () => null,
  on: { crash: (_, { node }) => node, pause: (_, { node }) => node },
  read: () => [],
  figure(about, world): Illustration<Beliefs> | null {
    if (about === null || world.nodes.length > MAX_PLAYERS) return null;
    const holders = world.nodes.flatMap(({ spec: { id } }) => {
      const status = believedStatus(world, id, about);
      return status === null ? [] : [{ id, status }];
    });
    return {
      type: "illustration",
      name: "swim/beliefs",
      title: `What the others think of ${about}`,
      facts: { holders },
    };
  },
});

/** An update about a third member, and the different entry that its receiver had. */
interface Dispute {
  readonly from: NodeId;
  readonly news: Update;
  readonly known: MemberStatus;
}

export interface Weighing {
  /** The receiver's entry, and then the update. */
  readonly stories: readonly (MemberStatus & { readonly source: string })[];
  /** The index of the story that wins, or null until the update has arrived. */
  readonly winner: number | null;
  /** The member that the stories are about, the update's sender, and its receiver. */
  readonly cast: readonly [about: NodeId, from: NodeId, to: NodeId];
  /** Whether the sender now has the receiver's status on its own list. */
  readonly isCorrected: boolean;
}

function drawDispute(
  to: NodeId,
  { from, news, known }: Dispute,
  arrived: boolean,
  world: World,
): Illustration<Weighing> {
  const stories = [
    { ...known, source: `${to}’s list` },
    { ...news, source: `${from} says` },
  ];
  return {
    type: "illustration",
    name: "swim/dispute",
    title: `Two stories about ${news.member}`,
    facts: {
      stories,
      winner: arrived ? Number(overrides(news, known)) : null,
      cast: [news.member, from, to],
      isCorrected: believedStatus(world, from, news.member) === known.status,
    },
  };
}

/** Compares one member's list with the latest update that contradicts it, from the moment that the update is sent. */
export const disputeAt = (id: NodeId) =>
  defineMetric<(Dispute & { readonly arrived: boolean }) | null>({
    id: "dispute",
    current: true,
    start: () => null,
    on: {
      send(dispute, { node: from, peer, data }, world) {
        const members = peer === id && getContext(world.node(id))?.members;
        if (!members) return dispute;
        const news = (data.message as SwimMessage).updates.find(
          ({ member, status }) => member !== id && members[member]!.status !== status,
        );
        return news ? { from, news, known: members[news.member]!, arrived: false } : dispute;
      },
      deliver: (dispute, { node, peer }) =>
        node === id && dispute?.from === peer ? { ...dispute, arrived: true } : dispute,
    },
    read: () => [],
    figure: (dispute, world) => dispute && drawDispute(id, dispute, dispute.arrived, world),
  });

/** Returns the host that a player follows, which is the first one on their list that hasn't failed. */
export const hostIn =
  ({ nodes }: World) =>
  ({ members }: MemberContext): NodeId =>
    nodes.find(({ spec }) => members[spec.id]?.status !== "confirm")!.spec.id;

export interface Load {
  readonly ids: readonly NodeId[];
  readonly pings: readonly (readonly [from: NodeId, to: NodeId])[];
}

/** Compares the probes of one period with the heartbeats that the same group would send all-to-all. */
export const load = figureMetric("load", ({ nodes }): Illustration<Load> => {
  const pings = nodes.flatMap((node) => {
    const probe = getContext(node)?.probe;
    return probe ? [[node.spec.id, probe.target] as const] : [];
  });
  const facts = { ids: nodes.map(({ spec }) => spec.id), pings };
  return { type: "illustration", name: "swim/load", title: "Checks per period", facts };
});

/** The moments of one probe, in µs after its ping. */
export interface Period {
  readonly start: Micros;
  readonly length: Micros;
  readonly asked: Micros | null;
  readonly answered: Micros | null;
}

/** Times the latest probe of n1. */
export const period = defineMetric<Omit<Period, "length"> & { readonly seq: number }>({
  id: "probe-times",
  current: true,
  start: () => ({ start: 0, seq: -1, asked: null, answered: null }),
  on: {
    send(probe, { node, time, data }) {
      const message = data.message as SwimMessage;
      if (node !== "n1") return probe;
      if (message.type === "PingReq") return { ...probe, asked: time - probe.start };
      const isOwn = message.type === "Ping" && message.for === null;
      return isOwn ? { start: time, seq: message.seq, asked: null, answered: null } : probe;
    },
    deliver(probe, { node, time, data }) {
      const { type, seq } = data.message as SwimMessage;
      const isAnswer = node === "n1" && type === "Ack" && seq === probe.seq;
      return isAnswer ? { ...probe, answered: probe.answered ?? time - probe.start } : probe;
    },
  },
  read: () => [],
  figure: (probe, { settings }): Illustration<Period> => ({
    type: "illustration",
    name: "swim/period",
    title: "Inside Amy’s protocol period",
    facts: { ...probe, length: protocolPeriod(settings) },
  }),
});

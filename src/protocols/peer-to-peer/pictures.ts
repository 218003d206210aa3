/** Collects the facts for the pictures of the players' room and of a large swarm's combined uplinks. */
import {
  contextOf,
  defineChecks,
  fixedPicture,
  nodeSelectors,
  numberOf,
  ruleOn,
  SECOND,
  type Illustration,
  type Micros,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import { chunksIn, countOf, every } from "./bitfield.ts";
import type { Choice } from "./choices.ts";
import { PEER, SERVER, TIT_FOR_TAT, type NodeConfig, type Piece, type SwarmNode } from "./state.ts";
import { FEW_CHUNKS } from "./swarm.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const peers = nodeSelectors<SwarmNode>(PEER);
const isRider = ({ spec }: NodeState): boolean => (spec.config as NodeConfig).role === "free rider";
const chunksOf = ({ settings }: World): number => numberOf(settings.parameters["chunks"]);

/** The most nodes and chunks that fit in the room, and the most peers that fit in the crowd. */
const [MAX_DESKS, MAX_CHUNKS, MAX_CROWD] = [5, 8, 40];
/** When the story's tournament starts. */
const KICKOFF = 15 * SECOND;

export interface Desk {
  readonly id: NodeId;
  readonly chunks: readonly number[];
  readonly isServer: boolean;
  readonly isDown: boolean;
  readonly isRider: boolean;
  /** How many of this node's uploads have been stored. */
  readonly sent: number;
}

export interface Upload {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly chunk: number;
  /** Whether the whole chunk has left the sender. */
  readonly isSent: boolean;
}

/** One peer's side of tit for tat. */
export interface Ledger {
  readonly owner: NodeId;
  readonly givers: readonly NodeId[];
  /** The latest offer, and the number of offers so far. */
  readonly offer: Choice | null;
  readonly count: number;
}

export interface Room {
  /** What the picture counts under the desks. `bill` is `copies` with the countdown and the server's uploads. */
  readonly focus: "uplinks" | "copies" | "bill" | "favors";
  readonly size: number;
  /** When the tournament starts. It's null in the lab, which has no deadline and can restart any node. */
  readonly kickoff: Micros | null;
  readonly desks: readonly Desk[];
  readonly uploads: readonly Upload[];
  readonly ledger: Ledger | null;
  /** The chunks that the server has delivered, if the picture is about them. */
  readonly served: readonly number[];
}

interface Tally {
  readonly served: readonly number[];
  readonly sent: Readonly<Record<NodeId, number>>;
  readonly offer: Choice | null;
}

function uploadsIn({ nodes, packets }: World): Upload[] {
  const sending = nodes.flatMap((node) => {
    const { to = null, chunk = null } = contextOf<SwarmNode>(node) ?? {};
    return to === null || chunk === null || node.stateName === "idle"
      ? []
      : [{ from: node.spec.id, to, chunk, isSent: false }];
  });
  const arriving = [...packets.values()].flatMap(({ from, to, message }) =>
    message.type === "Piece"
      ? [
          {
            from: nodes[from]!.spec.id,
            to: nodes[to]!.spec.id,
            chunk: (message as Piece).chunk,
            isSent: true,
          },
        ]
      : [],
  );
  return [...arriving, ...sending];
}

interface RoomOptions {
  /** The peer whose offers the picture follows. */
  readonly owner?: NodeId;
  readonly kickoff?: Room["kickoff"];
  readonly listsServed?: boolean;
}

/** Creates a picture of the room. */
function roomMetric(
  id: string,
  focus: Room["focus"],
  title: string,
  { owner, kickoff = KICKOFF, listsServed = false }: RoomOptions = {},
) {
  return defineMetric<Tally>({
    id,
    current: true,
    start: () => ({ sent: {}, served: [], offer: null }),
    on: {
      log: {
        stored: (tally, { from, chunk }, _, { nodes }) =>
          nodes.length > MAX_DESKS
            ? tally
            : {
                ...tally,
                sent: { ...tally.sent, [from]: (tally.sent[from] ?? 0) + 1 },
                served:
                  listsServed && from === SERVER
                    ? [...tally.served, chunk].slice(-MAX_CHUNKS)
                    : tally.served,
              },
        unchoked: (tally, choice, { node }) =>
          node === owner ? { ...tally, offer: choice } : tally,
      },
    },
    read: () => [],
    figure({ sent, served, offer }, world): Illustration<Room> | null {
      const size = chunksOf(world);
      if (world.nodes.length > MAX_DESKS || size > MAX_CHUNKS) return null;
      const desks = world.nodes.map((node) => ({
        id: node.spec.id,
        chunks: chunksIn(
          node.spec.id === SERVER ? every(size) : (peers.contextOrDisk(node).have ?? ""),
        ),
        isServer: node.spec.id === SERVER,
        isDown: node.status === "crashed",
        isRider: isRider(node),
        sent: sent[node.spec.id] ?? 0,
      }));
      const node = world.nodes.find(({ spec }) => spec.id === owner);
      const peer = node && contextOf<SwarmNode>(node);
      const ledger =
        owner && peer ? { owner, givers: peer.givers, offer, count: peer.unchokes } : null;
      // The owner's last chunk is still landing when it makes a new offer, and would seem to go to a choked neighbor.
      const uploads = uploadsIn(world).filter(
        ({ from, to }) => !offer || from !== owner || to === offer.to,
      );
      return {
        type: "illustration",
        name: "peer-to-peer/room",
        title,
        facts: { focus, size, kickoff, desks, uploads, ledger, served },
      };
    },
  });
}

export const rooms = [
  roomMetric("room", "uplinks", "Who’s uploading?"),
  roomMetric("copies", "copies", "Who has which chunk?"),
  roomMetric("served", "copies", "Who has which chunk?", { listsServed: true }),
  roomMetric("bill", "bill", "Who has which chunk?"),
  roomMetric("free-play", "copies", "Who has which chunk?", { kickoff: null }),
  roomMetric("favors", "favors", "Who gets the next turn?", { owner: "p3" }),
  roomMetric("own-favors", "favors", "Who gets the next turn?", { owner: "p1" }),
];

export interface Crowd {
  /** Each peer's fraction of the file, with the free riders last. */
  readonly members: readonly {
    readonly share: number;
    readonly isRider: boolean;
    readonly canUpload: boolean;
  }[];
  /** Each group's average progress, as a whole percentage. */
  readonly progress: { readonly sharers: number; readonly riders: number };
  /** The server's upload rate, as a multiple of a peer's. */
  readonly serverRate: number;
  readonly isTitForTat: boolean;
  readonly rateUnit: "copies per hour" | "chunks per second" | "chunk per second";
}

function progressOf(group: Crowd["members"]): number {
  const sum = group.reduce((total, { share }) => total + share, 0);
  // Rounding never makes an unfinished download look complete.
  const most = sum < group.length ? 99 : 100;
  return Math.min(most, Math.round((100 * sum) / Math.max(1, group.length)));
}

/** Shows every peer's progress, and who can upload. Its state is when a chunk last arrived. */
export const crowd = defineMetric<Micros>({
  id: "crowd",
  current: true,
  start: () => 0,
  on: { log: { stored: (_, __, { time }) => time } },
  read: () => [],
  figure(last, world): Illustration<Crowd> | null {
    if (world.nodes.length > MAX_CROWD + 1) return null;
    const { sharing, uplink } = world.settings.parameters;
    const members = peers
      .all(world)
      .map((node) => ({
        share: countOf(peers.contextOrDisk(node).have ?? "") / chunksOf(world),
        isRider: isRider(node),
        canUpload: sharing === "on" && !isRider(node) && node.status !== "crashed",
      }))
      .toSorted((a, b) => Number(a.isRider) - Number(b.isRider));
    const progress = {
      sharers: progressOf(members.filter((member) => !member.isRider)),
      riders: progressOf(members.filter((member) => member.isRider)),
    };
    const isDone = members.every(({ share }) => share === 1);
    const elapsed = Math.floor((isDone ? last : world.time) / SECOND);
    const unit = chunksOf(world) > FEW_CHUNKS ? "minute" : "second";
    const serverRate = numberOf(uplink);
    const isSingular = serverRate === 1 && !members.some(({ canUpload }) => canUpload);
    const perSecond = isSingular ? "chunk per second" : "chunks per second";
    return {
      type: "illustration",
      name: "peer-to-peer/crowd",
      title: `${isDone ? "Done in" : "After"} ${elapsed} ${unit}${elapsed === 1 ? "" : "s"}`,
      facts: {
        members,
        progress,
        serverRate,
        isTitForTat: ruleOn(world.settings, TIT_FOR_TAT),
        rateUnit: unit === "minute" ? "copies per hour" : perSecond,
      },
    };
  },
});

export interface Arena extends Crowd {
  /** Each peer's chunks, if the file has few enough to draw. */
  readonly screens: readonly (readonly number[])[] | null;
  /** The uploads in progress, between peers' positions in the row. The server's position is -1. */
  readonly uploads: readonly { readonly from: number; readonly to: number }[];
}

/** Shows the same crowd at its screens, for a run without free riders. */
export const arena: typeof crowd = {
  ...crowd,
  id: "arena",
  figure(last, world): Illustration<Arena> | null {
    const figure = crowd.figure?.(last, world) as Illustration<Crowd> | null;
    if (!figure) return null;
    const players = peers.all(world);
    const positionOf = (id: NodeId) => players.findIndex(({ spec }) => spec.id === id);
    const screens =
      chunksOf(world) > MAX_CHUNKS
        ? null
        : players.map((node) => chunksIn(peers.contextOrDisk(node).have ?? ""));
    const uploads = uploadsIn(world).map(({ from, to }) => ({
      from: positionOf(from),
      to: positionOf(to),
    }));
    return { ...figure, name: "peer-to-peer/arena", facts: { ...figure.facts, screens, uploads } };
  },
};

export const examples = [
  fixedPicture("million", {
    name: "peer-to-peer/bound",
    title: "Shortest wait = work ÷ upload rate",
  }),
  fixedPicture("hashes", {
    name: "peer-to-peer/hashes",
    title: "An example: is that really the update?",
  }),
];

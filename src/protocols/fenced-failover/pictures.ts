/** Collects the facts for the pictures of the album behind its fence, and of who was the primary when. */
import {
  defineChecks,
  figureMetric,
  fixedPicture,
  formatValue,
  meanDelay,
  nodeSelectors,
  ruleOn,
  SECOND,
  type Illustration,
  type Micros,
  type NodeId,
  type NodeState,
  type Operation,
  type Outcome,
} from "#sdk";
import { FENCING, type DiskContext } from "./disk.ts";
import type { Epoch, FailoverMessage } from "./messages.ts";
import { actingPrimaries, blocksOf, DISK, SERVER, serverIn } from "./selectors.ts";
import { minElectionTimeout, type ServerContext } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, FailoverMessage>();
const servers = nodeSelectors<ServerContext>(SERVER);

/** The number of servers and blocks in the picture, and the number of recent writes that it remembers. */
const [SERVERS, BLOCKS, WRITES] = [3, 3, 64];
/** How long the lab shows a rejected or overwritten photo. */
const LINGER = 4 * SECOND;

export interface Snapshot {
  readonly photo: string;
  readonly epoch: Epoch;
  readonly client: NodeId;
}

interface Writes {
  /** Each client's latest upload. It has no outcome while the client waits. */
  readonly uploads: Readonly<
    Record<NodeId, { readonly photo: string; readonly outcome: Outcome | null }>
  >;
  readonly recent: readonly (Snapshot & { readonly op: number })[];
  /** The latest photo that the disk rejected, and the latest that was overwritten. */
  readonly rejected: Snapshot | null;
  readonly erased: Snapshot | null;
  readonly rejectedAt: Micros;
  readonly erasedAt: Micros;
  /** The number of the block that was written last. With two primaries, it may not be the highest. */
  readonly written: number;
  /** The epoch that each server is asking for votes in, and its previous try if that one failed. */
  readonly campaigns: Readonly<
    Record<
      NodeId,
      { readonly epoch: Epoch; readonly failed: Epoch | null; readonly isWon: boolean }
    >
  >;
}

export interface Keeper {
  readonly id: NodeId;
  /** The server's top-level state, or `down`. */
  readonly role: string;
  /** The epoch that it knows about, or that it just won. */
  readonly epoch: Epoch;
  readonly votes: readonly NodeId[];
}

export interface Album extends Pick<Writes, "rejected" | "erased" | "uploads" | "campaigns"> {
  readonly keepers: readonly Keeper[];
  /** A few blocks, starting at the index `first`. In the lab, they end at the latest write. */
  readonly blocks: readonly (Snapshot | null)[];
  /** The lowest epoch that the disk accepts, or null if it doesn't check. */
  readonly fence: Epoch | null;
  readonly first: number;
  /** How long the first server's messages take to reach the disk. */
  readonly delay: Micros;
  readonly isLab: boolean;
}

function keeperOf(node: NodeState): Keeper {
  const role = node.status === "crashed" ? "down" : node.stateName.split(".")[0]!;
  const { epoch = 1 } = servers.contextOrDisk(node);
  const server = serverIn(node);
  const isRunning = server && (role === "asking" || role === "claiming");
  return {
    id: node.spec.id,
    role,
    epoch: server && role === "claiming" ? server.candidacy : epoch,
    votes: server && (isRunning || role === "primary") ? server.votes : [],
  };
}

/** The size of the cluster whose votes are drawn without the disk. */
const VOTERS = 5;

export const voters = figureMetric("voters", (world): Illustration<readonly Keeper[]> | null =>
  servers.all(world).length === VOTERS
    ? {
        type: "illustration",
        name: "split-brain/voters",
        title: "Who can get a majority?",
        facts: servers.all(world).map(keeperOf),
      }
    : null,
);

const withUpload = (
  state: Writes,
  client: NodeId,
  operation: Operation,
  outcome: Outcome | null,
): Writes =>
  operation.f === "write"
    ? {
        ...state,
        uploads: { ...state.uploads, [client]: { photo: formatValue(operation.value), outcome } },
      }
    : state;

const albumOf = (id: string, isLab: boolean) =>
  defineMetric<Writes>({
    id,
    current: true,
    start: () => ({
      uploads: {},
      recent: [],
      rejected: null,
      erased: null,
      rejectedAt: 0,
      erasedAt: 0,
      written: 0,
      campaigns: {},
    }),
    on: {
      call: (state, { node, data: { operation } }) => withUpload(state, node, operation, null),
      return: (state, { node, data: { operation, outcome } }) =>
        withUpload(state, node, operation, outcome),
      send: {
        VoteRequest(state, { epoch }, { node }) {
          const last = state.campaigns[node];
          if (last?.epoch === epoch) return state;
          const failed = last && !last.isWon ? last.epoch : null;
          return {
            ...state,
            campaigns: { ...state.campaigns, [node]: { epoch, failed, isWon: false } },
          };
        },
        Write: (state, { epoch, value, client, op }) => ({
          ...state,
          recent: [...state.recent, { photo: formatValue(value), epoch, client, op }].slice(
            -WRITES,
          ),
        }),
      },
      log: {
        refused: (state, { epoch, what }, { time }) =>
          what === "Write"
            ? {
                ...state,
                rejected: state.recent.findLast((write) => write.epoch === epoch) ?? null,
                rejectedAt: time,
              }
            : state,
        "won-majority": (state, _, { node }) => ({
          ...state,
          campaigns: { ...state.campaigns, [node]: { ...state.campaigns[node]!, isWon: true } },
        }),
        stored: (state, { block }) => ({ ...state, written: block }),
        overwrote: (state, { whose, lost, block }, { time }) => ({
          ...state,
          written: block,
          erasedAt: time,
          erased: state.recent.find(({ client, op }) => client === whose && op === lost) ?? null,
        }),
      },
    },
    read: () => [],
    figure(
      { uploads, rejected, erased, rejectedAt, erasedAt, written, campaigns },
      world,
    ): Illustration<Album> | null {
      const all = servers.all(world);
      if (all.length !== SERVERS) return null;
      const keepers = all.map(keeperOf);
      const first = isLab ? Math.max(0, written - BLOCKS) : 0;
      const blocks = Array.from({ length: BLOCKS }, (_, i) => {
        const entry = blocksOf(world)[first + i];
        return entry
          ? { photo: formatValue(entry.value), epoch: entry.epoch, client: entry.client }
          : null;
      });
      const { highest = 0 } = nodeSelectors(DISK).one(world).disk as Partial<DiskContext>;
      const isOver = (time: Micros) => isLab && world.time - time > LINGER;
      const isRetried = !isLab && blocks.some((block) => block?.photo === rejected?.photo);
      const isFenced = ruleOn(world.settings, FENCING);
      const primaries = keepers.filter(({ role }) => role === "primary");
      const isVoteIgnored =
        erased !== null &&
        primaries.length > 1 &&
        primaries.some((one) => campaigns[one.id]?.isWon);
      return {
        type: "illustration",
        name: "split-brain/album",
        title: isLab
          ? `Who can write to the album? (${BLOCKS} blocks, up to the latest write)`
          : isFenced
            ? "With fencing, the disk checks each write’s epoch"
            : isVoteIgnored
              ? "A vote isn’t enough: the old primary must be fenced off"
              : "Who can write to the album?",
        facts: {
          keepers,
          uploads,
          campaigns,
          blocks,
          first,
          delay: meanDelay(world, "n1", "disk"),
          isLab,
          erased: isOver(erasedAt) ? null : erased,
          rejected: isRetried || isOver(rejectedAt) ? null : rejected,
          fence: isFenced ? Math.max(1, highest) : null,
        },
      };
    },
  });

export const album = albumOf("album", false);
export const labAlbum = albumOf("lab-album", true);

/** The album's facts, for the small picture that compares two disks. */
export const lateWrite: typeof album = {
  ...album,
  id: "late-write",
  figure(state, world) {
    const whole = album.figure!(state, world) as Illustration<Album> | null;
    return (
      whole && { ...whole, name: "split-brain/late-write", title: "Does the late write get in?" }
    );
  },
};

interface History {
  /** The periods with the same acting primaries. Each ends when the next one begins. */
  readonly periods: readonly { readonly from: Micros; readonly primaries: readonly NodeId[] }[];
  /** The latest crash or partition. */
  readonly fault: {
    readonly type: "crash" | "partition";
    readonly from: Micros;
    readonly to: Micros | null;
  } | null;
  /** When a standby last got a heartbeat before the fault took effect, and when the first timeout after that fired. */
  readonly heard: Micros | null;
  readonly fired: Micros | null;
}

export interface Reigns extends History {
  /** The least time that a standby waits for a heartbeat. */
  readonly timeout: Micros;
  readonly servers: readonly NodeId[];
}

const MAX_PERIODS = 20;

export const reigns = defineMetric<History>({
  id: "reigns",
  current: true,
  start: () => ({ periods: [], fault: null, heard: null, fired: null }),
  on: {
    deliver: {
      Heartbeat: (state, _, { time }) =>
        state.fired === null && !state.fault?.to ? { ...state, heard: time } : state,
    },
    log: { "hears-nobody": (state, _, { time }) => ({ ...state, fired: state.fired ?? time }) },
    intervention(state, { data, time }) {
      const { type } = data.what;
      if (type === "crash" || type === "partition")
        return { ...state, fault: { type, from: time, to: null } };
      return type === "heal" && state.fault?.type === "partition"
        ? { ...state, fault: { ...state.fault, to: state.fault.to ?? time } }
        : state;
    },
  },
  step(state, step, world) {
    if (step.node?.spec.kind !== SERVER) return state;
    const primaries = actingPrimaries(world).map(({ id }) => id);
    if (primaries.join() === (state.periods.at(-1)?.primaries ?? []).join()) return state;
    const periods = [...state.periods, { from: world.time, primaries }].slice(-MAX_PERIODS);
    return { ...state, periods };
  },
  read: () => [],
  figure: (state, world): Illustration<Reigns> => ({
    type: "illustration",
    name: "split-brain/reigns",
    title: "Who wears the crown?",
    facts: {
      ...state,
      servers: servers.names(world),
      timeout: minElectionTimeout(world.settings.parameters),
    },
  }),
});

/** An example, whose quorum and partition the learner sets in the picture. */
export const splits = figureMetric("splits", (): Illustration<object> => ({
  type: "illustration",
  name: "split-brain/splits",
  title: "How many votes should a crown take?",
  facts: {},
}));

/** The puzzles about fencing and leases, which the learner plays in their pictures. */
export const games = [
  fixedPicture("gate", { name: "split-brain/gate", title: "You’re the disk" }),
  fixedPicture("lease", { name: "split-brain/lease", title: "Is a lease enough?" }),
];

/** A fixed summary. */
export const defenses = figureMetric("defenses", (): Illustration<object> => ({
  type: "illustration",
  name: "split-brain/defenses",
  title: "Four defenses",
  facts: {},
}));

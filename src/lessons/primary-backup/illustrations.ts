/** The facts for the pictures of the albums, of what each write waits for, and of passive and active replication. */
import {
  defineChecks,
  figureMetric,
  fixedPicture,
  formatValue,
  meanDelay,
  nodeSelectors,
  type Illustration,
  type Micros,
  type NodeId,
  type NodeState,
  type Outcome,
  type World,
} from "#sdk";
import type { LogPosition, ReplicationMessage } from "../../protocols/primary-backup/messages.ts";
import type { OperatorContext } from "../../protocols/primary-backup/operator.ts";
import {
  logOf,
  OPERATOR,
  presentPrimary,
  SERVER,
} from "../../protocols/primary-backup/selectors.ts";
import type { ServerContext, ServerDisk } from "../../protocols/primary-backup/state.ts";
import type { logEvents } from "../../protocols/primary-backup/text.ts";

const { defineMetric } = defineChecks<typeof logEvents, ReplicationMessage>();
const servers = nodeSelectors<ServerContext, ServerDisk>(SERVER);
const operators = nodeSelectors<OperatorContext, Partial<OperatorContext>>(OPERATOR);

/** Most pictures have room for this many servers and photos per album. */
const MAX_SHOWN = 3;
const MAX_PINGS = 4;
/** How many acknowledged photos the picture checks for losses, and how far back it searches a log for a new write. */
const RECENT = 24;

/** A client's latest request. A read has no photo until it's answered. */
export interface Screen {
  readonly isUpload: boolean;
  readonly isCover: boolean;
  readonly photo: string | null;
  readonly outcome: Outcome | null;
  readonly began: Micros;
  readonly ended: Micros | null;
}

export interface Album {
  readonly id: NodeId;
  readonly epoch: number;
  /** The last epoch in which it wrote or copied the primary's log. The operator ranks logs by this first. */
  readonly synced: number;
  readonly isPrimary: boolean;
  readonly isSealed: boolean;
  readonly isDown: boolean;
  /** Whether it's holding a reply until enough backups confirm. */
  readonly isWaiting: boolean;
  /** How many of a primary's photos are waiting for its next batch. */
  readonly unshipped: number;
  readonly erased: number;
  readonly photos: readonly { readonly photo: string; readonly epoch: number }[];
  /** What it told the operator in the latest failover. */
  readonly report: LogPosition | null;
}

/** A client's latest acknowledged photo. It's lost if the current primary doesn't have it. */
interface Saved {
  readonly client: NodeId;
  readonly photo: string;
  readonly copies: number;
  readonly reachable: number;
  readonly isLost: boolean;
}

/** What the operator knows about the first primary. */
export interface Watch {
  /** Whether each of the latest pings was answered. */
  readonly pings: readonly boolean[];
  readonly isSuspicious: boolean;
}

export interface Albums {
  readonly albums: readonly Album[];
  readonly screens: Readonly<Record<NodeId, Screen>>;
  /** The newest one is last. */
  readonly saved: readonly Saved[];
  /** The index of the failover's current step, or null if the picture doesn't list the steps. */
  readonly step: number | null;
  /** The recently acknowledged photos that the current primary doesn't have. */
  readonly lost: readonly string[];
  /** It's null once the operator has chosen another primary. */
  readonly watch: Watch | null;
  /** Whether the operator can cut the first primary's power. */
  readonly hasPlug: boolean;
  /** Whether the picture shows no epochs, each server's epoch, or each photo's too. */
  readonly epochs: "none" | "servers" | "photos";
  /** Whether the picture shows what a read from each backup would return. */
  readonly hasReads: boolean;
  /** Whether the picture shows the sealed backups' reports to the operator. */
  readonly hasReports: boolean;
  /** Whether the albums are closed, because the learner plays the operator and there's no primary. */
  readonly isClosed: boolean;
  readonly isLab: boolean;
  /** In the final challenge, how long each acknowledged upload took. */
  readonly waits?: Readonly<Record<string, Micros>>;
}

interface Upload {
  readonly client: NodeId;
  readonly op: number;
  readonly photo: string;
  readonly wait: Micros;
  /** Its indexes in the logs that had it when it was acknowledged. A retry can give it more than one. */
  readonly indexes: readonly number[];
}

interface Story extends Pick<Albums, "screens" | "watch"> {
  /** The acknowledged uploads, with the newest one last. */
  readonly uploads: readonly Upload[];
  readonly reports: Readonly<Record<NodeId, LogPosition>>;
  /** Whether a client's request has reached a server since the operator last chose a primary. */
  readonly isServing: boolean;
}

/** Returns a new write's index in each log that has it. */
export const indexesOf = (world: World, client: NodeId, op: number): number[] =>
  servers.all(world).flatMap((node) => {
    const end = logOf(node).slice(-RECENT);
    const i = end.findLastIndex((entry) => entry.client === client && entry.op === op);
    return i < 0 ? [] : [logOf(node).length - end.length + i];
  });

const holds = (node: NodeState, { client, op, indexes }: Upload): boolean =>
  indexes.some((i) => logOf(node)[i]?.client === client && logOf(node)[i]!.op === op);

/** Returns the running primary, unless a later epoch has replaced it. */
function currentPrimary(world: World): NodeState | null {
  const primary = presentPrimary(world);
  const epochs = servers.all(world).map((node) => servers.contextOrDisk(node).epoch ?? 1);
  return primary && primary.epoch >= Math.max(...epochs) ? world.node(primary.id) : null;
}

function albumsIn(world: World, { reports }: Story, slots: number): Album[] {
  return servers
    .all(world)
    .slice(0, MAX_SHOWN)
    .map((node) => {
      const { id } = node.spec;
      const { epoch = 1, synced = 1, primary } = servers.contextOrDisk(node);
      const running = servers.getContext(node);
      const isPrimary = running !== null && primary === id;
      const sent = Object.values(running?.progress ?? {}).map((backup) => backup.sent);
      return {
        id,
        epoch,
        synced,
        isPrimary,
        isSealed: running !== null && primary === null,
        isDown: running === null,
        isWaiting: (running?.waiting.length ?? 0) > 0,
        unshipped: isPrimary ? Math.max(0, logOf(node).length - Math.max(0, ...sent)) : 0,
        erased: running?.dropped ?? 0,
        photos: logOf(node)
          .slice(-slots)
          .map((entry) => ({ photo: formatValue(entry.value), epoch: entry.epoch })),
        report: reports[id] ?? null,
      };
    });
}

function stepIn(world: World, { isServing }: Story): number {
  const { epoch = 1, primary } = operators.contextOrDisk(operators.one(world));
  if (epoch === 1) return 0;
  if (primary === null) return 1;
  return isServing ? 3 : 2;
}

const RULES: Readonly<Record<string, string>> = {
  asynchronous: "Asynchronous: reply right away",
  "semi-synchronous": "Semi-synchronous: wait for one backup",
  synchronous: "Synchronous: wait for both backups",
};
/** The titles of the split-brain lesson's picture, which has its own title in the child's story. */
const SIDES_RULES: Readonly<Record<string, string>> = {
  asynchronous: "Async mode: reply right away",
  "semi-synchronous": "Semi-sync mode: wait for one backup",
  synchronous: "Sync mode: wait for both backups",
};
export const modeOf = ({ settings }: World) => settings.parameters["replication"]!;

/** Changes the record of pings, unless the operator has given up on the first primary. */
function withPings(story: Story, change: (pings: Watch["pings"]) => Watch["pings"]): Story {
  const { watch } = story;
  return watch === null || watch.isSuspicious
    ? story
    : { ...story, watch: { ...watch, pings: change(watch.pings).slice(-MAX_PINGS) } };
}

function albumsOf(
  id: string,
  {
    hasSteps = false,
    isLab = false,
    hasSides = false,
    hasPlug = false,
    slots = MAX_SHOWN,
    hasTags = false,
    hasReads = false,
    hasReports = true,
    isRolePlay = false,
  } = {},
) {
  return defineMetric<Story>({
    id,
    start: () => ({
      screens: {},
      uploads: [],
      reports: {},
      isServing: true,
      watch: { pings: [], isSuspicious: false },
    }),
    on: {
      call(story, { node, time: began, data: { operation } }) {
        const isUpload = operation.f === "write";
        const photo = isUpload ? formatValue(operation.value) : null;
        return {
          ...story,
          screens: {
            ...story.screens,
            [node]: { isUpload, isCover: false, photo, outcome: null, began, ended: null },
          },
        };
      },
      return(story, { node: client, time: ended, data: { op, operation, outcome, value } }, world) {
        const [isUpload, isOk] = [operation.f === "write", outcome === "ok"];
        const photo = formatValue(isUpload ? operation.value : value);
        const hasPhoto = isUpload || (isOk && operation.f === "read" && value !== null);
        const isCover = operation.f === "read" && operation.key === "x";
        const began = story.screens[client]?.began ?? ended;
        const screen = { isUpload, isCover, photo: hasPhoto ? photo : null, outcome, began, ended };
        const added =
          isUpload && isOk
            ? [{ client, op, photo, wait: ended - began, indexes: indexesOf(world, client, op) }]
            : [];
        return {
          ...story,
          screens: { ...story.screens, [client]: screen },
          uploads: [...story.uploads, ...added].slice(-RECENT),
        };
      },
      deliver: {
        ClientRequest: (story) => (story.isServing ? story : { ...story, isServing: true }),
        Pong: (story, { primary }) =>
          primary ? withPings(story, (pings) => [...pings.slice(0, -1), true]) : story,
      },
      send: {
        Ping: (story, { primary }, { peer }) =>
          peer === primary ? withPings(story, (pings) => [...pings, false]) : story,
        Sealed: (story, { synced, length }, { node }) => ({
          ...story,
          reports: { ...story.reports, [node]: { synced, length } },
        }),
      },
      log: {
        suspects: (story) => ({
          ...story,
          reports: {},
          watch: story.watch && { ...story.watch, isSuspicious: true },
        }),
        chose: (story) => ({ ...story, isServing: false, watch: null }),
      },
    },
    read: () => [],
    figure(story, world): Illustration<Albums> | null {
      if (isLab && servers.all(world).length > MAX_SHOWN) return null;
      const primary = currentPrimary(world);
      const isLost = (upload: Upload) => primary !== null && !holds(primary, upload);
      const latest = story.uploads.filter(
        (upload, _, all) => upload === all.findLast(({ client }) => client === upload.client),
      );
      const saved = latest.map((upload) => {
        const holders = servers.all(world).filter((node) => holds(node, upload));
        return {
          client: upload.client,
          photo: upload.photo,
          copies: holders.length,
          reachable: holders.filter(({ status }) => status !== "crashed").length,
          isLost: isLost(upload),
        };
      });
      const albums = albumsIn(world, story, slots);
      const isReplaced = albums.some(({ isPrimary, epoch }) => isPrimary && epoch > 1);
      // The failover's steps introduce epochs after the promotion, when a backup joins the new one.
      const isJoined = albums.some(({ isPrimary, synced }) => !isPrimary && synced > 1);
      const hasBadges = hasSteps ? isJoined : hasSides && isReplaced;
      // The role-play opens in the default mode, and the learner picks one before Alice's next upload.
      const isPicking =
        isRolePlay && modeOf(world) === "asynchronous" && story.screens["c1"]?.photo === "Puppy";
      const rule = (hasSides ? SIDES_RULES : RULES)[modeOf(world)]!;
      return {
        type: "illustration",
        ...(hasSides ? { name: "split-brain/sides" } : { name: "primary-backup/albums" }),
        title: isLab
          ? "Each log’s latest three writes"
          : isPicking
            ? "How many backups to wait for?"
            : rule,
        facts: {
          albums,
          screens: story.screens,
          saved,
          step: hasSteps ? stepIn(world, story) : null,
          lost: story.uploads.filter(isLost).map(({ photo }) => photo),
          watch: story.watch,
          hasPlug,
          epochs: hasTags || isLab ? "photos" : hasBadges ? "servers" : "none",
          hasReads,
          hasReports,
          isClosed: isRolePlay && !albums.some(({ isPrimary }) => isPrimary),
          isLab,
        },
      };
    },
  });
}

/** The links of the node that is waiting for replies: the first primary, or the operator once that server is down. */
export interface Roads extends Albums {
  readonly hub: NodeId;
  readonly roads: readonly { readonly peer: NodeId; readonly latency: Micros }[];
}

const albums = albumsOf("albums", { slots: 4 });

const roads: typeof albums = {
  ...albums,
  id: "roads",
  figure(story, world): Illustration<Roads> {
    const figure = albums.figure!(story, world) as Illustration<Albums>;
    const [first, ...backups] = figure.facts.albums;
    const [hub, near] = first!.isDown ? ["op", first!.id] : [first!.id, "c1"];
    const peers = [near, ...backups.map(({ id }) => id)];
    return {
      ...figure,
      name: "primary-backup/roads",
      facts: {
        ...figure.facts,
        hub,
        roads: peers.map((peer) => ({ peer, latency: meanDelay(world, hub, peer) })),
      },
    };
  },
};

/** The final challenge's albums, whose title can't name a single mode. */
const mixedModes: typeof albums = {
  ...albums,
  id: "mixed-modes",
  figure(story, world): Illustration<Albums> {
    const figure = albums.figure!(story, world) as Illustration<Albums>;
    const waits = Object.fromEntries(story.uploads.map(({ photo, wait }) => [photo, wait]));
    return { ...figure, title: "How many backups to wait for?", facts: { ...figure.facts, waits } };
  },
};

/** The albums of two runs, which share one title. */
const sameCrash: typeof albums = {
  ...albums,
  id: "same-crash",
  figure: (story, world): Illustration<Albums> => ({
    ...(albums.figure!(story, world) as Illustration<Albums>),
    title: "The same crash, twice",
  }),
};

const blindSpot: typeof albums = {
  ...albums,
  id: "blind-spot",
  figure: (story, world): Illustration<Albums> => ({
    ...(albums.figure!(story, world) as Illustration<Albums>),
    name: "primary-backup/blind-spot",
    title: "Is A dead?",
  }),
};

export interface Designs {
  readonly hasActive: boolean;
  /** Whether the backups have everything that the primary has. */
  readonly isShipped: boolean;
}

const designsOf = (id: string, hasActive: boolean) =>
  figureMetric(id, (world): Illustration<Designs> => ({
    type: "illustration",
    name: "primary-backup/designs",
    title: "Alice’s request: “Add a random filter”",
    facts: {
      hasActive,
      isShipped: new Set(servers.all(world).map((node) => logOf(node).length)).size === 1,
    },
  }));

const ranking: typeof albums = {
  ...albums,
  id: "ranking",
  figure: (story, world): Illustration<Albums> => ({
    ...(albums.figure!(story, world) as Illustration<Albums>),
    name: "primary-backup/ranking",
    title: "Which log is more up to date?",
  }),
};

/** An example. The simulated primary always ships results. */
const handoff = figureMetric("handoff", (): Illustration<object> => ({
  type: "illustration",
  name: "primary-backup/handoff",
  title: "“Put one random filter on my 1,000 photos”",
  facts: {},
}));

export const illustrations = [
  ranking,
  handoff,
  fixedPicture("covers", {
    name: "primary-backup/covers",
    title: "What if any server could take uploads?",
  }),
  fixedPicture("readers", { name: "primary-backup/readers", title: "Who can read from a backup?" }),
  albums,
  roads,
  mixedModes,
  sameCrash,
  blindSpot,
  albumsOf("epochs", { hasTags: true }),
  albumsOf("reports", { hasTags: true, isRolePlay: true }),
  albumsOf("reads", { hasReads: true }),
  albumsOf("failover", { hasSteps: true }),
  albumsOf("fence", { hasSteps: true, hasReports: false }),
  albumsOf("lab-albums", { isLab: true }),
  albumsOf("sides", { hasSides: true }),
  albumsOf("plug", { hasSides: true, hasPlug: true, slots: 4 }),
  designsOf("passive", false),
  designsOf("active", true),
];

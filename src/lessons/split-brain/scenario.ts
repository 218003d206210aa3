/**
 * Servers that share one disk, and two clients. Several servers can act as the primary, but the disk decides whose
 * writes count.
 */
import {
  availability,
  dataOperations,
  nodeGroup,
  ifFound,
  lesson,
  MILLISECOND,
  definePresets,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  circleLayout,
  clientsServed,
  numberOf,
  type NodeId,
  type NodeSpec,
  type Position,
  type Choices,
} from "#sdk";
import {
  failoverClient,
  type FailoverClientConfig,
} from "../../protocols/fenced-failover/client.ts";
import { disk, type DiskConfig } from "../../protocols/fenced-failover/disk.ts";
import { failoverInvariants } from "../../protocols/fenced-failover/invariants.ts";
import {
  failovers,
  primaries,
  recentOverwrites,
  rejections,
} from "../../protocols/fenced-failover/metrics.ts";
import { progressFault } from "../../protocols/fenced-failover/progress.ts";
import { server } from "../../protocols/fenced-failover/server.ts";
import { minElectionTimeout, type ServerConfig } from "../../protocols/fenced-failover/state.ts";
import { failoverLegend, failoverRenderers } from "../../protocols/fenced-failover/view.ts";
import { DISK, SERVER } from "../../protocols/fenced-failover/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import { cutOff, isolateAll, pausePrimary, primaryIn, serversIn } from "./presets.ts";
import {
  album,
  defenses,
  games,
  labAlbum,
  lateWrite,
  reigns,
  splits,
  voters,
} from "../../protocols/fenced-failover/pictures.ts";
import { lab } from "./lab.ts";

const serverConfig: ServerConfig = {
  first: "n1",
  heartbeat: 400 * MILLISECOND,
  voteTimeout: 500 * MILLISECOND,
  resend: 500 * MILLISECOND,
  timeout: 2 * SECOND,
};

const diskConfig: DiskConfig = { access: 30 * MILLISECOND };

const client: FailoverClientConfig = {
  servers: SERVER,
  workload: { type: "data", keys: ["x", "y"], reads: 0.25 },
  thinkLow: 400 * MILLISECOND,
  thinkHigh: 900 * MILLISECOND,
  attempt: 1_000 * MILLISECOND,
  timeout: 5 * SECOND,
  retry: 250 * MILLISECOND,
};

const THREE_SERVERS: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.28, y: 0.28 },
  n2: { x: 0.68, y: 0.18 },
  n3: { x: 0.78, y: 0.78 },
  disk: { x: 0.4, y: 0.78 },
  c1: { x: 0.08, y: 0.5 },
  c2: { x: 0.93, y: 0.35 },
};

const PORTRAIT: Readonly<Record<NodeId, Position>> = {
  c1: { x: 0.12, y: 0.08 },
  c2: { x: 0.7, y: 0.08 },
  n1: { x: 0.16, y: 0.42 },
  n2: { x: 0.84, y: 0.42 },
  disk: { x: 0.3, y: 0.84 },
  n3: { x: 0.84, y: 0.84 },
};

const progress = clientsServed({
  // The primary resigns, two elections may be needed, and the client may then have to try every server.
  within: ({ parameters }) =>
    serverConfig.timeout +
    2 * (2 * minElectionTimeout(parameters) + 2 * serverConfig.voteTimeout) +
    numberOf(parameters["servers"]) * client.attempt,
  blockedBy: progressFault,
});

function clusterOf({ servers }: Choices) {
  const ids = Array.from({ length: numberOf(servers) }, (_, i) => `n${i + 1}`);
  const nodes: NodeSpec[] = [
    ...nodeGroup(ids, { kind: SERVER, behavior: server, config: serverConfig }),
    { id: "disk", kind: DISK, behavior: disk, config: diskConfig },
    ...nodeGroup(["c1", "c2"], { kind: "client", behavior: failoverClient, config: client }),
  ];
  const { c1, c2 } = THREE_SERVERS;
  const layout =
    ids.length === 3
      ? THREE_SERVERS
      : {
          ...circleLayout(ids, { rx: 0.28, ry: 0.32 }),
          disk: { x: 0.86, y: 0.8 },
          c1: c1!,
          c2: c2!,
        };
  return {
    nodes,
    layout,
    portrait: ids.length === 3 ? PORTRAIT : layout,
    metrics: [
      primaries,
      rejections,
      availability("client", layout),
      failovers,
      recentOverwrites,
      voters,
      ...games,
      album,
      lateWrite,
      labAlbum,
      reigns,
      splits,
      defenses,
    ],
  };
}

const presets = definePresets(presetTexts, {
  "crash-primary": ifFound(primaryIn, (primary) => [`crash ${primary}`]),
  nap: pausePrimary,
  "cut-off": cutOff,
  "one-cut"(world) {
    const primary = primaryIn(world);
    const other = serversIn(world).find((id) => id !== primary)!;
    return primary === null ? [] : [`cut ${primary}-${other}`];
  },
  "each-alone": isolateAll,
  "disk-away": ifFound(primaryIn, (primary) => [`cut ${primary}-disk`]),
});

export const scenario = lesson({
  id: "split-brain",
  emblems: { disk: "framed-picture" },
  version: 3,
  ...clusterOf({ servers: "3" }),
  variant: clusterOf,
  links: (from, to) => {
    const kinds = [from.kind, to.kind];
    const clients = kinds.filter((kind) => kind === "client").length;
    if (clients === 2 || (clients === 1 && kinds.includes(DISK))) return null;
    const [low, high] = clients === 1 ? [50, 90] : kinds.includes(DISK) ? [60, 100] : [80, 140];
    return {
      latency: uniformMs(low, high),
      // Links to the disk preserve order.
      order: kinds.includes(DISK) ? "fifo" : "any",
    };
  },
  names: {
    c1: "Alice",
    c2: "Bob",
    disk: "Disk",
    n1: "A",
    n2: "B",
    n3: "C",
    n4: "D",
    n5: "E",
    n6: "F",
    n7: "G",
    n8: "H",
    n9: "I",
  },
  childNames: {
    c1: "Mia",
    c2: "Ben",
    disk: "Grandpa",
    n1: "Owl",
    n2: "Fox",
    n3: "Bear",
    n4: "Duck",
    n5: "Frog",
    n6: "Cat",
    n7: "Dog",
    n8: "Pig",
    n9: "Hen",
    Fencing: "Checking",
    fencing: "checking",
    "acting primaries": "crowns",
    primary: "keeper",
    standby: "helper",
    down: "asleep",
    majority: "enough",
    rejected: "too late",
    "Anyone can write": "No one checks",
    "Does the late write get in?": "Does the late photo get in?",
    "Who can write to the album?": "Who can add photos?",
    "With fencing, the disk checks each write’s epoch": "Now someone checks the numbers",
    "A vote isn’t enough: the old primary must be fenced off": "Voting doesn’t stop the old keeper",
    "3 blocks, up to the latest write": "3 pages, up to the newest photo",
    "vote for e2?": "Pick me?",
    "vote for e3?": "Pick me?",
    Claim: "I’m",
    ...Object.fromEntries(Array.from({ length: 99 }, (_, i) => [`e${i + 1}`, `#${i + 1}`])),
  },
  parameters,
  rules,
  violations: {
    "no-lost-write": ["An acknowledged write was lost", "A saved photo got lost!"],
    "one-effective-primary": [
      "Two primaries competed for the disk",
      "Two keepers fought over the album!",
    ],
  },
  monitors: [...failoverInvariants, progress],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 },
  operations: dataOperations,
  keys: ["x", "y"],
  renderers: failoverRenderers,
  legend: failoverLegend,
  presets,
  pace: 0.4,
  recovery: 8 * SECOND,
  childFaces: { boy: ["Ranger", "Grandpa"] },
  lab,
  counterexamples,
});

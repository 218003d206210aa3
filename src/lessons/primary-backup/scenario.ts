/** A primary and its backups, an operator that runs failovers, and two clients. */
import {
  availability,
  staleReads,
  nodeGroup,
  ifFound,
  isolate,
  lesson,
  MILLISECOND,
  definePresets,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  assuming,
  circleLayout,
  clientsServed,
  disksSurvive,
  numberOf,
  type NodeId,
  type NodeSpec,
  type Position,
  type Choices,
  type LessonScenario,
} from "#sdk";
import {
  caller,
  replicationOperations,
  type CallerConfig,
} from "../../protocols/primary-backup/client.ts";
import { replicationInvariants } from "../../protocols/primary-backup/invariants.ts";
import { primaries, recovery, writeLatency } from "../../protocols/primary-backup/metrics.ts";
import { operator, type OperatorConfig } from "../../protocols/primary-backup/operator.ts";
import { progressFault } from "../../protocols/primary-backup/progress.ts";
import { server } from "../../protocols/primary-backup/server.ts";
import type { ServerConfig } from "../../protocols/primary-backup/state.ts";
import { replicationLegend, replicationRenderers } from "../../protocols/primary-backup/view.ts";
import { OPERATOR, SERVER } from "../../protocols/primary-backup/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import { illustrations } from "./illustrations.ts";
import { lab } from "./lab.ts";
import { backupsIn, crashAfterTheAnswer, primaryIn } from "./presets.ts";
import { waits } from "./waits.ts";

const serverConfig: ServerConfig = {
  first: "n1",
  ship: 600 * MILLISECOND,
  fallback: 2 * SECOND,
};

const operatorConfig: OperatorConfig = {
  first: "n1",
  ping: 600 * MILLISECOND,
  suspicion: 1_600 * MILLISECOND,
};

const client: CallerConfig = {
  servers: SERVER,
  workload: { type: "data", keys: ["x", "y"], reads: 0.3 },
  thinkLow: 500 * MILLISECOND,
  thinkHigh: 1_100 * MILLISECOND,
  attempt: 1_200 * MILLISECOND,
  timeout: 5 * SECOND,
  retry: 250 * MILLISECOND,
};

const THREE_SERVERS: Readonly<Record<NodeId, Position>> = {
  n1: { x: 0.32, y: 0.3 },
  n2: { x: 0.68, y: 0.2 },
  n3: { x: 0.45, y: 0.8 },
  op: { x: 0.8, y: 0.8 },
  c1: { x: 0.08, y: 0.4 },
  c2: { x: 0.93, y: 0.35 },
};

const PORTRAIT: Readonly<Record<NodeId, Position>> = {
  c1: { x: 0.12, y: 0.14 },
  n1: { x: 0.5, y: 0.18 },
  c2: { x: 0.88, y: 0.14 },
  n3: { x: 0.14, y: 0.76 },
  op: { x: 0.5, y: 0.88 },
  n2: { x: 0.86, y: 0.76 },
};

/** Returns links on which a message between servers takes `delay` simulated µs. Jitter adds or subtracts up to a quarter. */
function linksWith(delay: number, hasJitter: boolean): LessonScenario["links"] {
  const spread = hasJitter ? Math.round(delay / 4) : 0;
  return (from, to) => {
    const kinds = [from.kind, to.kind];
    if (kinds.every((kind) => kind === "client")) return null;
    if (kinds.includes("client")) return { latency: uniformMs(60, 100), order: "any" };
    // Logs are shipped over a connection that preserves order.
    if (kinds.includes(OPERATOR)) return { latency: uniformMs(80, 120), order: "fifo" };
    return {
      latency: { type: "uniform", low: delay - spread, high: delay + spread },
      order: "fifo",
    };
  };
}

const progress = clientsServed({
  // A failover takes less than one client timeout, and the client may then have to try every server.
  within: ({ parameters }) => client.timeout + numberOf(parameters["servers"]) * client.attempt,
  blockedBy: progressFault,
  // A request for a failover goes to the operator, so it says nothing about the primary.
  served: ({ outcome, operation }) => outcome === "ok" || operation.f === "failover",
});

function clusterOf({ servers, delay = "160ms", jitter = "on" }: Choices) {
  const ids = Array.from({ length: numberOf(servers) }, (_, i) => `n${i + 1}`);
  const nodes: NodeSpec[] = [
    ...nodeGroup(ids, { kind: SERVER, behavior: server, config: serverConfig }),
    { id: "op", kind: OPERATOR, behavior: operator, config: operatorConfig },
    ...nodeGroup(["c1", "c2"], { kind: "client", behavior: caller, config: client }),
  ];
  const layout =
    ids.length === 3
      ? THREE_SERVERS
      : { ...THREE_SERVERS, ...circleLayout(ids, { rx: 0.3, ry: 0.32 }), op: { x: 0.9, y: 0.84 } };
  return {
    nodes,
    layout,
    portrait: ids.length === 3 ? PORTRAIT : layout,
    links: linksWith(numberOf(delay), jitter === "on"),
    metrics: [
      recovery,
      availability("client", layout),
      writeLatency,
      staleReads,
      primaries,
      ...illustrations,
      ...waits,
    ],
  };
}

const presets = definePresets(presetTexts, {
  "crash-primary": ifFound(primaryIn, (primary) => [`crash ${primary}`]),
  "crash-after-answer": (world) => [
    ...(world.settings.parameters["workload"] === "off" ? [] : ["set workload off"]),
    ...crashAfterTheAnswer(world),
  ],
  "backup-down"(world) {
    const backup = backupsIn(world).at(-1);
    return backup === undefined ? [] : [`crash ${backup}`];
  },
  "lagging-backup"(world) {
    const [primary, backup] = [primaryIn(world), backupsIn(world)[0]];
    return primary === null || backup === undefined ? [] : [`cut ${primary}>${backup}`];
  },
  "isolate-primary": ifFound(primaryIn, (primary, world) => [isolate(world, primary, "c1")]),
});

export const scenario = lesson({
  id: "primary-backup",
  emblems: { server: "framed-picture", operator: "robot" },
  version: 3,
  ...clusterOf({ servers: "3" }),
  variant: clusterOf,
  validateSettings: ({ parameters: { servers, acks } }) =>
    numberOf(acks) < numberOf(servers)
      ? null
      : `${servers} servers don’t have ${acks} backups: wait for at most ${numberOf(servers) - 1}, or add servers`,
  names: {
    c1: "Alice",
    c2: "Bob",
    op: "Operator",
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
    op: "Ranger",
    n1: "Owl",
    n2: "Fox",
    n3: "Bear",
    n4: "Duck",
    n5: "Frog",
    n6: "Cat",
    n7: "Dog",
    n8: "Pig",
    n9: "Hen",
    Replication: "Wait for",
    "Semi-sync": "One helper",
    Async: "No one",
    Sync: "Everyone",
    "Asynchronous: reply right away": "The keeper doesn’t wait",
    "Semi-synchronous: wait for one backup": "The keeper waits for one helper",
    "Synchronous: wait for both backups": "The keeper waits for both helpers",
    "Async mode: reply right away": "Who’s in charge of the album?",
    "Each log’s latest three writes": "The newest three photos in each album",
    "The same crash, twice": "Owl falls asleep, two ways",
    "Where should the backups go?": "Where should the helpers live?",
    "The backups would stay dry": "The helpers stay dry",
    "holding its reply": "waiting",
    "reply held": "waiting",
    sealed: "counting",
    Cover: "Newest",
    e1: "1",
    e2: "2",
    "no reachable copy": "no one awake has it",
    "reachable copy": "copy to look at",
    "reachable copies": "copies to look at",
    crashed: "asleep",
    Pings: "Calls",
    operator: "ranger",
    "every 10ms": "tick",
  },
  parameters,
  rules,
  violations: {
    "no-lost-write": ["An acknowledged write was lost", "A saved photo got lost!"],
    "one-primary": ["Two primaries in one epoch", "Two keepers got the same number!"],
  },
  monitors: [...replicationInvariants, assuming(progress, disksSurvive)],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 },
  operations: replicationOperations,
  keys: ["x", "y"],
  renderers: replicationRenderers,
  legend: replicationLegend,
  presets,
  recovery: 8 * SECOND,
  counterexamples,
  childFaces: { boy: ["Ranger"] },
  lab,
});

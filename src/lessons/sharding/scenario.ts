/**
 * The sharding lesson: a package-tracking table on up to 100 shards, a directory, two clients, and a web server that
 * generates the load.
 */
import {
  dataOperations,
  circleLayout,
  lesson,
  MILLISECOND,
  SECOND,
  DEFAULT_FAULTS,
  clientTimers,
  numberOf,
  type NodeSpec,
} from "#sdk";
import { clientConfig, clientNode, keys } from "../../protocols/sharding/client.ts";
import {
  ceiling,
  crowd,
  hall,
  hashing,
  limitedCrowds,
  lobby,
  modulo,
  partitions,
  rush,
  scan,
  shardKey,
} from "../../protocols/sharding/crowds.ts";
import {
  depot,
  globalIndex,
  handover,
  indexWrite,
  localIndexes,
} from "../../protocols/sharding/depot.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { directoryNode } from "../../protocols/sharding/directory.ts";
import { parameters, rules } from "../../protocols/sharding/text.ts";
import { presets } from "./text.ts";
import { lab } from "./lab.ts";
import { DIRECTORY, SHARD } from "../../protocols/sharding/messages.ts";
import { metrics } from "../../protocols/sharding/metrics.ts";
import { monitors } from "../../protocols/sharding/invariants.ts";
import { evenMap } from "../../protocols/sharding/ranges.ts";
import { shardNode } from "../../protocols/sharding/shard.ts";
import { legend, MAX_LABELED_SHARDS, renderers } from "../../protocols/sharding/view.ts";
import { webNode } from "../../protocols/sharding/web.ts";

function cluster(size: number) {
  const ids = Array.from({ length: size }, (_, i) => `s${i + 1}`);
  const shard = { kind: SHARD, behavior: shardNode };
  const nodes: NodeSpec[] = [
    ...evenMap(ids).map((range) => ({ id: range.owner, ...shard, disk: { ranges: [range] } })),
    { id: DIRECTORY, kind: "directory", behavior: directoryNode },
    { id: "web", kind: "web", behavior: webNode },
    ...["c1", "c2"].map((id) => ({
      id,
      kind: "client",
      behavior: clientNode,
      config: clientConfig,
    })),
  ];
  return { nodes, layout: layoutOf(ids), portrait: portraitOf(ids), names: namesOf(ids) };
}

const OTHERS = ["c1", "web", DIRECTORY, "c2"];

/** Names the shards with letters, or with numbers if there are more than 26. */
function namesOf(shards: readonly string[]) {
  const nameAt = (i: number) => (shards.length > 26 ? `#${i + 1}` : String.fromCodePoint(65 + i));
  return {
    c1: "Alice",
    c2: "Bob",
    web: "Visitors",
    [DIRECTORY]: "Directory",
    ...Object.fromEntries(shards.map((id, i) => [id, nameAt(i)])),
  };
}

/** Arranges the nodes in a grid for a phone, with the shards at the bottom. */
function portraitOf(shards: readonly string[]) {
  const ids = ["c1", "c2", "web", DIRECTORY, ...shards];
  const columns = shards.length <= 4 ? 2 : Math.ceil(Math.sqrt(ids.length));
  const rows = Math.ceil(ids.length / columns);
  const along = (i: number, count: number) => 0.05 + (0.9 * i) / (count - 1);
  return Object.fromEntries(
    ids.map((id, i) => [
      id,
      { x: along(i % columns, columns), y: along(Math.floor(i / columns), rows) },
    ]),
  );
}

/** Arranges the nodes in a circle with the shards at the bottom, or in a grid if there are more than ten shards. */
function layoutOf(shards: readonly string[]) {
  if (shards.length <= 10)
    return circleLayout([...OTHERS, ...shards.toReversed()], { rx: 0.42, offset: -1.5, ry: 0.38 });
  const top = OTHERS.map((id, i) => [id, { x: (i + 1) / 5, y: 0.08 }] as const);
  const columns = shards.length > MAX_LABELED_SHARDS ? 20 : 8;
  const positionAt = (i: number) => ({
    x: (1 + (i % columns)) / (columns + 1),
    y: (2 + Math.floor(i / columns)) / 6.5,
  });
  return Object.fromEntries([...top, ...shards.map((id, i) => [id, positionAt(i)] as const)]);
}

const isServer = ({ id, kind }: NodeSpec) => kind === SHARD || id === DIRECTORY;
const latency = { type: "uniform", low: 60 * MILLISECOND, high: 120 * MILLISECOND } as const;

export const scenario = lesson({
  id: "sharding",
  emblems: { shard: "package", directory: "card-index", web: "globe-with-meridians" },
  version: 3,
  childNames: {
    c1: "Mia",
    c2: "Leo",
    [DIRECTORY]: "Manager",
    s1: "Ann",
    s2: "Ben",
    s3: "Cora",
    s4: "Dan",
    "Bug: no fence, so the old owner accepts the write": "A clerk who doesn’t stop",
    "One table of packages, split across four shards":
      "Dinner goes to the city on the panda’s card",
    "Can the table keep up with its readers?": "How long is the line?",
    "One table of packages, on one machine for now": "One clerk has all the cards",
    ranges: "piles",
    Shard: "Clerk",
    shard: "clerk",
    shards: "clerks",
    machines: "clerks",
    fenced: "stopped",
    accepted: "Got it!",
    "copy 420 = Oslo": "photocopy",
    "420 = Oslo": "Oslo!",
    "420 →": "It’s in",
    reads: "questions",
    "busiest shard’s share": "busiest clerk’s share",
    "Shard by": "Cards are",
    Range: "In order",
    Hash: "Shuffled",
  },
  ...cluster(4),
  variant: (choices) => cluster(numberOf(choices["shards"])),
  links: (from, to) => (isServer(from) || isServer(to) ? { latency } : null),
  parameters,
  rules,
  monitors,
  violations: {
    "one-owner": ["A key had two owners", "Two clerks had one card!"],
    "no-write-lost": ["A write was lost", "Some news got lost!"],
    "hot-shard-relieved": ["A hot shard got no help in time", "A busy clerk got no help!"],
    "clients-served": ["A client wasn’t served in time", "Someone had to wait too long!"],
  },
  metrics: [
    ...metrics,
    depot,
    handover,
    rush,
    crowd,
    ...limitedCrowds,
    lobby,
    hall,
    hashing,
    modulo,
    partitions,
    ceiling,
    scan,
    localIndexes,
    globalIndex,
    indexWrite,
    shardKey,
  ],
  dashboard: ["capacity", "map"],
  operations: [...dataOperations, { f: "move", label: "move", arguments: ["key", "value"] }],
  // The extra keys let a move split the hot range or the salted keys, or just miss them.
  keys: [...keys, "425", "430", "25", "50", "75", "125"],
  timers: ["serviceTime", "nextPoll", "pollTimeout", "resend", "nextBatch", ...clientTimers],
  faults: { ...DEFAULT_FAULTS, stall: true },
  renderers,
  legend,
  presets,
  recovery: 6 * SECOND,
  counterexamples,
  childFaces: { girl: ["Ann", "Cora"], boy: ["Ben", "Dan", "Leo", "Manager"] },
  lab,
});

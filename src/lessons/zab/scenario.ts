/** Three to nine servers replicate a counter with Zab, and two clients increment and read it. */
import {
  afterMs,
  crashExperimentMetric,
  currentMetric,
  metricValue,
  nodeGroup,
  ifFound,
  isolate,
  lesson,
  definePresets,
  SECOND,
  serviceLinks,
  DEFAULT_FAULTS,
  assuming,
  clientsServed,
  disksSurvive,
  isCrashExperimentOn,
  leaderFault,
  MILLISECOND,
  numberOf,
  type LessonScenario,
  type World,
} from "#sdk";
import {
  boxOffice,
  comparison,
  lossyOffice,
  promises,
  reads,
  latestSales,
  plainOffice,
  adoption,
  locks,
  slots,
  watches,
  majorities,
  showtime,
  strictOffice,
  takeover,
  histories,
  version,
} from "../../protocols/zab/box-office.ts";
import { clientConfig, clientNode } from "../../protocols/zab/client.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/zab/text.ts";
import { presetTexts } from "./text.ts";
import { badDeliveries, clientResults, epochs } from "../../protocols/zab/metrics.ts";
import { examples } from "../../protocols/zab/examples.ts";
import { monitors } from "../../protocols/zab/invariants.ts";
import { serverNode } from "../../protocols/zab/machine.ts";
import { servers } from "../../protocols/zab/state.ts";
import { legend, renderers } from "../../protocols/zab/view.ts";
import { lab } from "./lab.ts";

function ensemble(size: number) {
  const ids = Array.from({ length: size }, (_, i) => `n${i + 1}`);
  return {
    nodes: [
      ...nodeGroup(ids, { kind: "server", behavior: serverNode }),
      ...nodeGroup(["c1", "c2"], { kind: "client", behavior: clientNode, config: clientConfig }),
    ],
    layout: {
      // The servers zigzag between two rows, so that the links between neighbors are straight.
      ...Object.fromEntries(
        ids.map((id, i) => [id, { x: 0.36 + (0.56 * i) / (size - 1), y: i % 2 ? 0.85 : 0.15 }]),
      ),
      c1: { x: 0.08, y: 0.4 },
      c2: { x: 0.08, y: 0.85 },
    },
    faults: { ...DEFAULT_FAULTS, stall: true, down: (size - 1) >> 1 },
  };
}

/** Returns the running leader of the latest epoch. */
const leaderOf = (world: World) =>
  servers
    .all(world)
    .filter(({ status, stateName }) => status === "up" && stateName === "broadcast")
    .map((node) => servers.getContext(node)!)
    .toSorted((a, b) => b.currentEpoch - a.currentEpoch)[0]?.id ?? null;

const leaders = currentMetric("leaders", (world) => [
  metricValue("leaders", "current leaders", Number(leaderOf(world) !== null)),
]);

/** The time to replace a leader: two quorum checks, the followers' timeout, and two attempts at a new epoch. */
const FAILOVER = 14 * SECOND;

const progress = clientsServed({
  // The client may first try every server of a failed minority.
  within: ({ parameters }) =>
    FAILOVER + (Number(parameters["servers"]) >> 1) * clientConfig.attempt,
  blockedBy: (world, client) =>
    isCrashExperimentOn(world.settings)
      ? "the crash drill stops every leader"
      : leaderFault(world, client, leaderOf(world), {
          members: servers.names(world),
          // A follower waits 2 s between phases, and a round trip has to fit with room to spare.
          maxDelay: 400 * MILLISECOND,
        }),
});

const presets = definePresets(presetTexts, {
  "crash-leader": ifFound(leaderOf, (leader, world) => [
    `crash ${leader}`,
    afterMs(world, 6_000, `restart ${leader}`),
  ]),
  "isolate-leader": ifFound(leaderOf, (leader, world) => [
    isolate(world, leader, "c1"),
    afterMs(world, 6_000, "heal"),
  ]),
  drill: ["set drill on", "set workload off", "loss all 30%"],
});

const latencies = serviceLinks([80_000, 120_000], [50_000, 80_000]);

/** Returns FIFO links. Those between servers lose this fraction of their messages. */
const linksWith =
  (loss: number): LessonScenario["links"] =>
  (from, to) => {
    const link = latencies(from, to);
    return link && { ...link, order: "fifo", ...(from.kind === to.kind && { loss }) };
  };

const serverNames = (names: readonly string[]) =>
  Object.fromEntries(names.map((name, i) => [`n${i + 1}`, name]));

export const scenario = lesson({
  id: "zab",
  version: 3,
  ...ensemble(3),
  variant: (choices) => ({
    ...ensemble(Number(choices["servers"])),
    links: linksWith(numberOf(choices["loss"])),
  }),
  // The names match those in Multi-Paxos, whose scenario some scenes use.
  names: { c1: "Alice", c2: "Bob", ...serverNames("ABCDEFGHI".split("")) },
  childNames: {
    c1: "Mia",
    c2: "Ben",
    ...serverNames(["Rosa", "Sam", "Lily", "Omar", "Tess", "Hugo", "Ivy", "Finn", "June"]),
    Seat: "Block",
    seat: "block",
    seats: "blocks",
    sold: "glued",
    increment: "One more",
    leader: "captain",
    follower: "builder",
    gap: "hole",
    "The box office, without Zab": "Three towers",
    "Four sales on a bad network": "Four blocks on a noisy day",
    "Which history is the latest?": "Who has the newest tower?",
    "The old leader comes back": "The old captain wakes up",
    "The box office": "Three towers",
    "The box office, with Zab: followers refuse gaps": "Three towers with no holes",
    erased: "knocked out",
    "sold twice": "two owners",
    "emblem guitar": "kite",
    crashed: "asleep",
    lost: "not heard",
    refused: "no, thanks",
    "missed a sale": "missed one",
    "no gaps allowed": "no holes!",
    election: "speaking up",
    synchronizing: "matching",
    discovery: "looking",
    "A new leader’s three phases": "A new captain",
    "Bug: the new leader ignores other histories": "A captain who doesn’t look around",
    Partition: "Wall",
    partition: "wall",
    history: "tower",
    latest: "newest",
    "a majority": "a friend",
    "propose, ack,": "call it out,",
    commit: "glue it",
    "refuse gaps": "no holes",
    "Refuse gaps": "No holes",
    duplicate: "used twice",
    "Primary order": "No holes",
    "Total order": "Matching towers",
    "Leaders know every sale: primary integrity": "No lost blocks",
    Discovery: "Look",
    Synchronization: "Match",
    Broadcast: "Build",
  },
  links: linksWith(0),
  parameters,
  rules,
  monitors: [...monitors, assuming(progress, disksSurvive)],
  violations: {
    "primary-order": [
      "A sale was skipped or applied out of order",
      "A block was skipped or out of order!",
    ],
    "total-order": ["Applied sales differed (no total order)", "The towers didn’t match!"],
    "primary-integrity": [
      "A new leader missed an applied sale",
      "The captain missed a glued block!",
    ],
  },
  metrics: [
    crashExperimentMetric("Zab", () => 0),
    epochs,
    badDeliveries,
    clientResults,
    leaders,
    boxOffice,
    lossyOffice,
    reads,
    promises,
    comparison,
    latestSales,
    plainOffice,
    takeover,
    histories,
    majorities,
    showtime,
    strictOffice,
    version,
    ...locks,
    adoption,
    slots,
    watches,
    ...examples,
  ],
  dashboard: ["epochs", "drill"],
  operations: ["increment", "read"].map((f) => ({ f, label: f, arguments: [] })),
  renderers,
  legend,
  presets,
  recovery: 15 * SECOND,
  childFaces: {
    girl: ["Rosa", "Lily", "Tess", "Ivy", "June"],
    boy: ["Sam", "Omar", "Hugo", "Finn"],
  },
  lab,
  counterexamples,
});

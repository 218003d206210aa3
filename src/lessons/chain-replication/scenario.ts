/** A chain of servers with a master, two clients, and an optional web server that generates read load. */
import {
  afterMs,
  clientTimers,
  dataOperations,
  nodeGroup,
  isolate,
  lesson,
  definePresets,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  type Choices,
  type NodeSpec,
} from "#sdk";
import {
  clientConfig,
  clientNode,
  keys,
  offeredLoad,
  webNode,
} from "../../protocols/chain-replication/client.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/chain-replication/text.ts";
import { presetTexts } from "./text.ts";
import { lab } from "./lab.ts";
import { masterNode } from "../../protocols/chain-replication/master.ts";
import { MASTER, SERVER } from "../../protocols/chain-replication/messages.ts";
import { metrics } from "../../protocols/chain-replication/metrics.ts";
import { chainIn, monitors } from "../../protocols/chain-replication/invariants.ts";
import { serverNode } from "../../protocols/chain-replication/server.ts";
import { createRenderers, legend } from "../../protocols/chain-replication/view.ts";

/** Builds the nodes. The servers form an arc from left to right, with the master above and the clients below. */
function cluster({ replicas = "3", load }: Choices) {
  const ids = Array.from({ length: Number(replicas) }, (_, i) => `n${i + 1}`);
  const hasLoad = offeredLoad(load) > 0;
  const nodes: NodeSpec[] = [
    ...nodeGroup(ids, { kind: SERVER, behavior: serverNode, disk: { complete: true } }),
    { id: MASTER, kind: MASTER, behavior: masterNode },
    ...nodeGroup(["c1", "c2"], { kind: "client", behavior: clientNode, config: clientConfig }),
    ...(hasLoad ? [{ id: "web", kind: "web", behavior: webNode }] : []),
  ];
  const position = (i: number) => {
    const aside = (2 * i) / (ids.length - 1) - 1;
    return { x: 0.5 + 0.42 * aside, y: 0.56 - 0.16 * aside * aside };
  };
  const layout = {
    ...Object.fromEntries(ids.map((id, i) => [id, position(i)])),
    [MASTER]: { x: 0.5, y: 0.08 },
    c1: { x: 0.2, y: 0.92 },
    c2: { x: 0.8, y: 0.92 },
    ...(hasLoad && { web: { x: 0.5, y: 0.94 } }),
  };
  const skipsTwo = (a: string, b: string) =>
    ids.includes(a) && ids.includes(b) && Math.abs(ids.indexOf(a) - ids.indexOf(b)) > 2;
  return {
    nodes,
    layout,
    // In a long chain, the links between distant servers would hide the chain itself.
    ...(ids.length > 5 && { isSpareLink: skipsTwo }),
    renderers: createRenderers(ids.length),
    portrait: { ...layout, [MASTER]: { x: 0.5, y: 0 }, c1: { x: 0, y: 1 }, c2: { x: 1, y: 1 } },
    timers: ["heartbeat", "check", ...clientTimers, "lease"].concat(
      hasLoad ? ["nextBatch", "read"] : [],
    ),
  };
}

const serverNames = (names: string) =>
  Object.fromEntries(names.split(" ").map((name, i) => [`n${i + 1}`, name]));

function linked(from: NodeSpec, to: NodeSpec): boolean {
  const kinds = [from.kind, to.kind];
  return kinds.includes(SERVER) || (kinds.includes(MASTER) && kinds.includes("web"));
}

export const scenario = lesson({
  id: "chain-replication",
  emblems: { master: "clipboard" },
  version: 3,
  names: {
    c1: "Alice",
    c2: "Bob",
    [MASTER]: "Master",
    web: "Web",
    ...serverNames("A B C D E F G H I J K L"),
  },
  childNames: {
    c1: "Mia",
    c2: "Ben",
    [MASTER]: "Teacher",
    web: "Visitors",
    ...serverNames("Owl Fox Bear Duck Frog Cat Deer Goat Mole Pig Hen Dog"),
    head: "first",
    tail: "last",
    "old head": "was first",
    "old tail": "was last",
    down: "asleep",
    removed: "skipped",
    joining: "copying",
    partition: "door",
    "write gate": "Saving gate",
    "gate =": "gate",
    "write belt": "Saving belt",
    "belt =": "belt",
    "Each board’s big number is the gate": "Each notebook’s big number is the gate",
    "writes committed": "notes saved",
    Reads: "Who answers",
    "Tail only": "The last one",
    "Any server (CRAQ)": "Anyone",
    version: "note",
    "no lease": "time’s up",
    lease: "timer",
    removes: "skips",
    "both ends": "alone",
    expired: "ran out",
    timeout: "timer",
    done: "Got it!",
  },
  board: { figure: "chain", side: "below" },
  ...cluster({}),
  variant: (choices) => cluster(choices),
  links: (from, to) => (linked(from, to) ? { latency: uniformMs(80, 120), order: "fifo" } : null),
  parameters,
  rules,
  faults: { ...DEFAULT_FAULTS, stall: true },
  violations: {
    linearizable: ["Reads aren’t linearizable", "Someone got a wrong answer!"],
    "update-propagation": ["The chain’s copies diverged", "The notebooks didn’t match!"],
  },
  monitors,
  metrics,
  dashboard: ["latency", "throughput", "reads-by-server"],
  operations: dataOperations,
  keys: [...keys, "x", "y"],
  legend,
  presets: definePresets(presetTexts, {
    "crash-the-head": (world) => {
      const head = chainIn(world)[0]!;
      return [`crash ${head}`, afterMs(world, 6000, `restart ${head}`)];
    },
    "cut-off-the-tail": (world) => [
      isolate(world, chainIn(world).at(-1)!, "c2"),
      afterMs(world, 8000, "heal"),
    ],
    "many-reads": ["set replicas 10", "set load on", "set workload off"],
  }),
  recovery: 15 * SECOND,
  counterexamples,
  childFaces: { girl: ["Teacher"] },
  lab,
});

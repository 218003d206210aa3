/** Replicas of one table, and two clients that write, read, and delete. */
import {
  afterMs,
  dataOperations,
  defineClient,
  drawAgain,
  nodeGroup,
  happens,
  lesson,
  nextDataOperation,
  definePresets,
  SECOND,
  uniformMs,
  withPlace,
  DEFAULT_FAULTS,
  circleLayout,
  numberOf,
  type Choices,
  type ClientConfig,
  type NodeSpec,
} from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/anti-entropy/text.ts";
import { presetTexts } from "./text.ts";
import { lab } from "./lab.ts";
import { metrics } from "../../protocols/anti-entropy/metrics.ts";
import { ATTEMPT, clientTimeout, monitors } from "../../protocols/anti-entropy/invariants.ts";
import { REPLICA, replicaNode } from "../../protocols/anti-entropy/machine.ts";
import { keys } from "../../protocols/anti-entropy/rows.ts";
import { missedRows, SMALL } from "../../protocols/anti-entropy/table.ts";
import { legend, renderersFor } from "../../protocols/anti-entropy/view.ts";

const clientTimes: Omit<ClientConfig, "timeout"> = {
  servers: REPLICA,
  thinkLow: SECOND,
  thinkHigh: 3 * SECOND,
  attempt: ATTEMPT,
  retry: SECOND / 10,
};

/** c1 asks n1 first, and c2 asks n2. */
const client = defineClient<ClientConfig, object>({
  initialState: () => ({}),
  nextOperation({ op, id }, random) {
    const next = nextDataOperation({ type: "data", keys, reads: 0.4 }, random, op + 1, id);
    const deletes = next.f === "write" && happens(drawAgain(random, 3), 0.3);
    return deletes ? { f: "delete", key: next.key! } : withPlace(next, op + 1, id);
  },
  firstTarget: ({ id }) => id.replace("c", "n"),
});

const POSITIONS = { n1: { x: 0.27, y: 0.25 }, n2: { x: 0.73, y: 0.25 }, n3: { x: 0.5, y: 0.8 } };

const PORTRAIT = { n1: { x: 0, y: 0 }, n2: { x: 1, y: 0 }, n3: { x: 0.5, y: 0 } };

function cluster({ replicas = "3", table = "small", missed }: Choices, seed: number) {
  const count = numberOf(replicas);
  const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const allPositions =
    count <= 3 ? POSITIONS : circleLayout(ids, { rx: 0.27, ry: 0.35, offset: -0.5 });
  const positions = Object.entries(allPositions).slice(0, count);
  const config: ClientConfig = { ...clientTimes, timeout: clientTimeout(count) };
  const current =
    table === "small" ? SMALL : { ...SMALL, ...missedRows(missed === "together", seed) };
  const nodes: NodeSpec[] = [
    ...positions.map(([id]) => ({
      id,
      kind: REPLICA,
      behavior: replicaNode,
      disk: { rows: id === "n2" ? SMALL : current, ...(table !== "small" && { hasTable: true }) },
    })),
    ...nodeGroup(["c1", "c2"], { kind: "client", behavior: client, config }),
  ];
  const layout = {
    ...Object.fromEntries(positions),
    c1: { x: 0.06, y: 0.6 },
    c2: { x: 0.94, y: 0.6 },
  };
  const portrait = {
    ...Object.fromEntries(Object.entries(PORTRAIT).slice(0, count)),
    c1: { x: 0, y: 1 },
    c2: { x: 1, y: 1 },
  };
  const renderers = renderersFor(table !== "small");
  return { nodes, layout, renderers, ...(count <= 3 && { portrait }) };
}

/** Assigns a space-separated list of names to n1, n2, and so on. */
const replicaNames = (names: string) =>
  Object.fromEntries(names.split(" ").map((name, i) => [`n${i + 1}`, name]));

export const scenario = lesson({
  id: "anti-entropy",
  version: 3,
  ...cluster({}, 1),
  variant: cluster,
  variantUsesSeed: true,
  names: {
    c1: "Fay",
    c2: "Bob",
    f: "Fay’s city",
    m: "Max’s city",
    ...replicaNames("A B C D E F G H I"),
  },
  childNames: {
    c1: "Fay",
    c2: "Ben",
    ...replicaNames("Owl Fox Bear Duck Frog Cat Dog Pig Hen"),
    Laptop: "Gift",
    update: "news",
    "Merkle trees": "Secret codes",
    hash: "code",
    "Repair interval": "Compare books",
    "rows sent": "names read out",
    hashes: "codes",
    Hashes: "Codes",
    Leaf: "Page",
    leaf: "page",
    Parent: "Chapter",
    fingerprints: "codes",
    "grace period": "Owl’s timer",
    "repair transfers": "fixes sent",
    "wrong reads": "wrong answers",
    repairs: "checks",
    repair: "check",
    purged: "erased",
    suspects: "to check",
    "root hash": "book code",
    root: "book",
    "no address": "it gone",
    "Fay: deleted": "Fay: gone",
    "Max: deleted": "Max: gone",
    "Every 2 s": "Often",
    Hourly: "Once an hour",
    deleted: "crossed out",
    "the delete": "the news",
    "Does the delete stick?": "Where does Fay live?",
  },
  board: { figure: "tree", side: "below" },
  links: (from, to) =>
    from.kind === REPLICA || to.kind === REPLICA ? { latency: uniformMs(80, 120) } : null,
  // Timestamps order the writes and age the tombstones.
  faults: { ...DEFAULT_FAULTS, stall: true, drift: 0 },
  parameters,
  rules,
  monitors,
  violations: {
    "stays-deleted": ["A deleted row came back (a zombie)", "An old address came back!"],
    "damage-contained": ["A corrupt row was served or copied", "A smudged address got passed on!"],
    eventual: ["The replicas didn’t converge in time", "The books were different for too long!"],
    "clients-served": ["A client wasn’t served in time", "Someone had to wait too long!"],
  },
  metrics,
  dashboard: ["traffic", "shipped"],
  operations: [...dataOperations, { f: "delete", label: "delete", arguments: ["key"] }],
  object: {
    initially: Object.entries(SMALL).map(([key, { value }]) => ({
      operation: { f: "write", key, value },
    })),
    asModeled: (operation) =>
      operation.f === "delete" ? { ...operation, f: "write", value: null } : operation,
  },
  keys: [...keys, "e", "n", "c", "h", "a", "i", "k"],
  legend,
  presets: definePresets(presetTexts, {
    "miss-a-write": (world) => ["cut n1-n2", "client c1 write f Oslo", afterMs(world, 600, "heal")],
    "flip-a-bit": () => ["fire n2 bitRot"],
    "long-holiday": [
      "set workload off",
      "at 500ms crash n2",
      "at 1s client c1 delete f",
      "at 13s restart n2",
    ],
    "large-table": ["set table 3000", "set replicas 2", "set workload off"],
  }),
  counterexamples,
  lab,
});

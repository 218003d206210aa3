/** Three clients take turns incrementing a stored count, under a lock from a lock service. */
import {
  assuming,
  disksSurvive,
  lesson,
  MILLISECOND,
  parseDuration,
  definePresets,
  SECOND,
  DEFAULT_FAULTS,
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import { illustrations } from "../../protocols/lease-lock/depot.ts";
import { lockTurns } from "../../protocols/lease-lock/figure.ts";
import { holderNode } from "../../protocols/lease-lock/holder.ts";
import * as invariants from "../../protocols/lease-lock/invariants.ts";
import { lockTally } from "../../protocols/lease-lock/metrics.ts";
import { serviceNode } from "../../protocols/lease-lock/service.ts";
import type { ServiceDisk } from "../../protocols/lease-lock/service-state.ts";
import { storageNode } from "../../protocols/lease-lock/storage.ts";
import type { StorageConfig, StorageDisk } from "../../protocols/lease-lock/storage-state.ts";
import * as view from "../../protocols/lease-lock/view.ts";
import { HOLDER, LOCK, STORAGE } from "../../protocols/lease-lock/selectors.ts";
import { examples } from "../../protocols/lease-lock/examples.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import * as presetScripts from "./preset-scripts.ts";
import { turnsServed } from "./progress.ts";
import { lab } from "./lab.ts";

const CLIENTS = ["alice", "bob", "carol"];

/** The first token is 33, as in Kleppmann’s article. */
const serviceDisk: ServiceDisk = { lastToken: 32, lease: null };
const storageDisk: StorageDisk = { value: 5 };
const storage: StorageConfig = { serviceTime: presetScripts.SERVICE_TIME };

const nodes: NodeSpec[] = [
  { id: "lock", kind: LOCK, behavior: serviceNode, disk: { ...serviceDisk } },
  {
    id: "storage",
    kind: STORAGE,
    behavior: storageNode,
    config: storage,
    disk: { ...storageDisk },
  },
  ...CLIENTS.map((id, i): NodeSpec => {
    const firstTurn = (300 + 500 * i) * MILLISECOND;
    return {
      id,
      kind: HOLDER,
      behavior: holderNode,
      config: { ...presetScripts.STRATEGY, firstTurn },
    };
  }),
];

const layout: Readonly<Record<NodeId, Position>> = {
  lock: { x: 0.14, y: 0.5 },
  alice: { x: 0.5, y: 0.14 },
  bob: { x: 0.5, y: 0.5 },
  carol: { x: 0.5, y: 0.86 },
  storage: { x: 0.86, y: 0.5 },
};

const presets = definePresets(presetTexts, {
  still: presetScripts.holderPauses,
  dies: presetScripts.holderDies,
  "late-write": presetScripts.writeIsLate,
  "stalled-write": presetScripts.writeStalls,
  "service-restarts": presetScripts.serviceRestarts,
});

const renderers = {
  [LOCK]: view.serviceRenderer,
  [STORAGE]: view.storageRenderer,
  [HOLDER]: view.holderRenderer,
};
const tokenless = Object.fromEntries(
  Object.entries(renderers).map(([kind, renderer]) => [kind, view.withoutTokens(renderer)]),
);

export const scenario = lesson({
  id: "lock-lease",
  emblems: { lock: "key", storage: "clipboard" },
  nodes,
  links: (from, to) =>
    (from.kind === HOLDER) === (to.kind === HOLDER)
      ? null
      : { latency: { type: "uniform", low: presetScripts.LOW, high: presetScripts.HIGH } },
  parameters,
  validateSettings: ({ parameters }) => {
    const [lease, work] = [parameters["lease"], parameters["work"]].map((value) =>
      parseDuration(value!)!,
    );
    return presetScripts.timeToLastLeaseCheck(work!) >
      lease! * (1 - presetScripts.STRATEGY.allowance)
      ? `a lease of ${lease! / SECOND} s expires before ${work! / SECOND} s of work can finish, so choose a longer lease or less work`
      : null;
  },
  rules,
  object: { initially: [{ operation: { f: "add", value: storageDisk.value } }] },
  violations: {
    fencing: ["An older holder’s write got in", "An old turn changed the note!"],
    "lost-update": ["A seat was sold twice (lost update)", "A coin didn’t get counted!"],
    "one-lease": [
      "The service granted overlapping leases",
      "Mom gave out two turns at the same time!",
    ],
    tokens: ["A token repeated or went backward", "A new turn got an old number!"],
    "bounded-wait": ["A holder blocked others for too long", "One turn went on too long!"],
  },
  monitors: [
    ...[
      invariants.fencing,
      invariants.noLostUpdate,
      invariants.oneLease,
      invariants.tokensGrow,
    ].map((monitor) => assuming(monitor, disksSurvive)),
    invariants.boundedWait,
    assuming(turnsServed(CLIENTS.length), disksSurvive),
  ],
  metrics: [lockTally, lockTurns, ...illustrations, ...examples],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.3, duplication: 0.3, down: 2 },
  renderers,
  variant: ({ tokens }) => ({ renderers: tokens === "hidden" ? tokenless : renderers }),
  layout,
  portrait: {
    lock: { x: 0.22, y: 0.14 },
    alice: { x: 0.78, y: 0.14 },
    bob: { x: 0.78, y: 0.5 },
    carol: { x: 0.78, y: 0.86 },
    storage: { x: 0.22, y: 0.8 },
  },
  names: { lock: "Lock service", storage: "Storage", alice: "Alice", bob: "Bob", carol: "Carol" },
  childNames: {
    lock: "Mom",
    storage: "Grandpa",
    count: "coins",
    sold: "coins",
    "The night bus": "Grandpa’s note",
    "The night bus (latest seats)": "Grandpa’s note",
    "sold twice": "counted as one",
    token: "number",
    Read: "How many?",
    Rejected: "Too late!",
    "Does the lease outlast the pause?": "Is the turn longer than the nap?",
    "late write gets in": "no one notices",
    "late write is rejected": "has to try again",
    "writes completed": "coins added",
    "leases expired": "turns ran out",
    read: "heard",
    expired: "over",
    accepted: "okay",
    rejected: "too late",
    crashed: "in bed",
    Lease: "Turn",
    lease: "turn",
    "same seat": "missed coin",
    "no checks": "trusts all",
    "Who thinks they hold the lock": "Who thinks it’s their turn",
    "someone else has the lock": "it’s someone else’s turn",
    "lease expiry": "time limit",
    "lost the lock": "turn is over",
    "Lease expiry": "Time limit",
  },
  legend: view.leaseLegend,
  presets,
  pace: 0.4,
  recovery: 14 * SECOND,
  board: { figure: "turns", side: "below" },
  childFaces: { girl: ["Mom"], boy: ["Grandpa"] },
  lab,
  counterexamples,
});

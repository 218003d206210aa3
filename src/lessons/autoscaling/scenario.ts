/** Priya and a crowd of fans buy concert seats from servers that are fixed, autoscaled, or serverless. */
import {
  DEFAULT_FAULTS,
  definePresets,
  lesson,
  SECOND,
  withVariants,
  type Choices,
  type NodeId,
  type Position,
} from "#sdk";
import { fromDesign } from "../../sandbox/index.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { TICKET_SITE } from "./design.ts";
import { noFlapping, noShrinkingUnderLoad, progress } from "./invariants.ts";
import { lab } from "./lab.ts";
import { capacity, changes, queues, turnedAway, waits } from "./metrics.ts";
import { parameters, presetTexts, rules } from "./text.ts";
import { renderersFor } from "./view.ts";

const OTHERS: Readonly<Record<NodeId, Position>> = {
  fans: { x: 0.06, y: 0.25 },
  priya: { x: 0.06, y: 0.8 },
  lb: { x: 0.28, y: 0.5 },
  "srv.scaler": { x: 0.95, y: 0.5 },
};

/** Up to four servers form one column, and more form two. */
function serverPosition(index: number, count: number): Position {
  const columns = count > 4 ? 2 : 1;
  const rows = Math.ceil(count / columns);
  const x = columns === 1 ? 0.62 : 0.52 + 0.28 * (index % 2);
  return { x, y: rows === 1 ? 0.5 : 0.08 + (0.84 * Math.floor(index / columns)) / (rows - 1) };
}

/** On a phone, many servers form two columns below everyone else. */
function portraitOf(servers: readonly NodeId[]): Record<NodeId, Position> {
  const below = servers.map((id, i) => [
    id,
    { x: i % 2 === 0 ? 0.2 : 0.9, y: 0.28 + 0.17 * (i >> 1) },
  ]);
  const above = {
    fans: { x: 0.1, y: 0.05 },
    lb: { x: 0.42, y: 0.05 },
    priya: { x: 0.65, y: 0.05 },
  };
  return { ...above, ...Object.fromEntries(below) };
}

const CHILD_SERVERS = ["Fox", "Duck", "Frog", "Cat", "Deer", "Goat", "Mole", "Pig", "Hen", "Seal"];

function variantOf(choices: Choices) {
  const system = fromDesign(TICKET_SITE, choices);
  const isServerless = choices["scaling"] === "serverless";
  const servers = system.nodes.filter(({ kind }) => kind === "server").map(({ id }) => id);
  const named = (name: (index: number) => string) =>
    Object.fromEntries(servers.map((id, i) => [id, name(i)]));
  return {
    ...system,
    renderers: renderersFor(isServerless),
    layout: Object.fromEntries(
      system.nodes.map(({ id }) => [
        id,
        OTHERS[id] ?? serverPosition(servers.indexOf(id), servers.length),
      ]),
    ),
    ...(choices["scaling"] === "fixed" && servers.length > 4 && { portrait: portraitOf(servers) }),
    names: {
      fans: "Crowd",
      priya: "Priya",
      lb: "Balancer",
      "srv.scaler": "Autoscaler",
      ...named((i) => (isServerless ? "Function" : `Server ${i + 1}`)),
    },
    childNames: {
      fans: "Kids",
      lb: "Sam",
      "srv.scaler": "Owl",
      ...named((i) => CHILD_SERVERS[i]!),
      "Cores per server": "Helpers in the booth",
      "Boot time": "Time to open a booth",
      "Fans waiting at each server": "Kids in each line",
      "Requests waiting": "Kids in line",
      "turned away": "line was full",
      cores: "helpers",
      core: "helper",
      cold: "woke up",
      reused: "was awake",
      Scaling: "Booths",
      Autoscaler: "Owl decides",
      Fixed: "Always open",
      Serverless: "Helpers on call",
    },
  };
}

export const scenario = lesson({
  id: "autoscaling",
  ...withVariants(parameters, variantOf),
  emblems: { server: "ticket", autoscaler: "chart-increasing" },
  rules,
  monitors: [noFlapping, noShrinkingUnderLoad, progress],
  metrics: [waits, queues, capacity, changes, turnedAway],
  dashboard: ["waits"],
  faults: { ...DEFAULT_FAULTS, loss: 0.1, duplication: 0.1 },
  recovery: 8 * SECOND,
  operations: [{ f: "take", label: "buy a seat", arguments: [] }],
  presets: definePresets(presetTexts, {
    rush: () => ["set traffic 9"],
    quiet: () => ["set traffic 1"],
  }),
  childFaces: { girl: ["Priya"], boy: ["Sam"] },
  pace: 1,
  violations: {
    "no-flapping": [
      "Flapping: a scale-out was quickly undone",
      "A booth opened and closed right away!",
    ],
    "no-shrinking-under-load": [
      "The service shrank under high load",
      "A booth closed while it was busy!",
    ],
  },
  lab,
  counterexamples,
});

/** A traveler, a train app, three ticket servers whose addresses change, and the registry that tracks them. */
import { DEFAULT_FAULTS, definePresets, isolate, lesson, SECOND, type Choices } from "#sdk";
import { fromDesign } from "../../sandbox/index.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { SERVERS, TRAIN_APP } from "./design.ts";
import { deadEntriesExpire, noNeedlessOutage, progress } from "./invariants.ts";
import { lab } from "./lab.ts";
import { answered, dropped, listHealth } from "./metrics.ts";
import { childNames, names, parameters, presetTexts, rules } from "./text.ts";
import { renderers } from "./view.ts";

export const scenario = lesson({
  id: "service-discovery",
  emblems: { balancer: "mobile-phone", registry: "card-index", service: "high-speed-train" },
  ...fromDesign(TRAIN_APP),
  variant: (choices: Choices) => fromDesign(TRAIN_APP, choices),
  parameters,
  rules,
  monitors: [deadEntriesExpire, noNeedlessOutage, progress],
  metrics: [answered, listHealth, dropped],
  dashboard: ["answered"],
  faults: { ...DEFAULT_FAULTS, loss: 0.1, duplication: 0.1, down: 2 },
  recovery: 10 * SECOND,
  operations: [{ f: "take", label: "buy a ticket", arguments: [] }],
  presets: definePresets(presetTexts, {
    "lost-heartbeats": () => SERVERS.map((id) => `cut ${id}-reg`),
    "isolated-registry": (world) => [isolate(world, "reg")],
    rollout: () => SERVERS.flatMap((id) => [`crash ${id}`, `restart ${id}`]),
  }),
  renderers,
  layout: {
    maya: { x: 0.06, y: 0.72 },
    app: { x: 0.36, y: 0.76 },
    reg: { x: 0.36, y: 0.16 },
    "srv.1": { x: 0.86, y: 0.12 },
    "srv.2": { x: 0.86, y: 0.5 },
    "srv.3": { x: 0.86, y: 0.88 },
  },
  portrait: {
    maya: { x: 0.15, y: 1 },
    app: { x: 0.15, y: 0.52 },
    reg: { x: 0.15, y: 0 },
    "srv.1": { x: 0.95, y: 0.05 },
    "srv.2": { x: 0.95, y: 0.45 },
    "srv.3": { x: 0.95, y: 0.85 },
  },
  names,
  childNames,
  childFaces: { girl: ["Maya"] },
  violations: {
    "dead-entries-expire": [
      "A crashed server stayed on the list",
      "A truck left, but stayed on the list!",
    ],
    "no-needless-outage": ["The app gave up on a list that still worked", "Bear gave up too soon!"],
  },
  lab,
  counterexamples,
});

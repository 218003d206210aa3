/** Jo is waiting for a talent show's result, which a coordinator and its workers count. */
import {
  clientTimers,
  DEFAULT_FAULTS,
  defineClient,
  lesson,
  MILLISECOND,
  SECOND,
  withVariants,
  workloadParameter,
  type Choices,
  type ClientConfig,
} from "#sdk";
import { coordinator } from "../../protocols/map-reduce/coordinator.ts";
import { taskChart } from "../../protocols/map-reduce/figure.ts";
import {
  jobsServed,
  rightCounts,
  stragglersCovered,
} from "../../protocols/map-reduce/invariants.ts";
import { planOf } from "../../protocols/map-reduce/job.ts";
import { CLIENT, COORDINATOR } from "../../protocols/map-reduce/messages.ts";
import { mapPhase } from "../../protocols/map-reduce/metrics.ts";
import { parameters, rules } from "../../protocols/map-reduce/text.ts";
import { legend, renderers } from "../../protocols/map-reduce/view.ts";
import { worker } from "../../protocols/map-reduce/worker.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { namesOf, tooManySlow } from "./text.ts";

const client = defineClient({
  initialState: () => ({}),
  nextOperation: () => ({ f: "count", key: "votes" }),
});

function variant(choices: Choices) {
  const { workers, slowWorkers, slowBy, taskTime, deadline } = planOf(choices);
  const config: ClientConfig = {
    servers: "coordinator",
    thinkLow: 2 * SECOND,
    thinkHigh: 4 * SECOND,
    attempt: 8 * SECOND,
    timeout: deadline,
    retry: SECOND,
  };
  const ids = Array.from({ length: workers }, (_, i) => `w${i + 1}`);
  const columns = Math.min(workers, workers > 40 ? 20 : 10);
  const positionAt = (i: number) => ({
    x: 0.04 + (0.92 * ((i % columns) + 0.5)) / columns,
    y: 0.94 - (0.66 * Math.floor(i / columns)) / Math.ceil(workers / columns),
  });
  return {
    nodes: [
      { id: CLIENT, kind: "client", behavior: client, config },
      { id: COORDINATOR, kind: "coordinator", behavior: coordinator },
      ...ids.map((id, i) => {
        const factor = i < workers - slowWorkers ? 1 : slowBy;
        return {
          id,
          kind: "worker",
          behavior: worker,
          config: { taskTime: Math.round(factor * taskTime), slowBy: factor },
        };
      }),
    ],
    layout: {
      [CLIENT]: { x: 0.12, y: 0.1 },
      [COORDINATOR]: { x: 0.6, y: 0.1 },
      ...Object.fromEntries(ids.map((id, i) => [id, positionAt(i)])),
    },
    ...namesOf(ids),
  };
}

export const scenario = lesson({
  id: "map-reduce",
  ...withVariants([workloadParameter, ...parameters], variant),
  emblems: { coordinator: "clipboard", worker: "abacus" },
  links: () => ({ latency: { type: "fixed", value: 100 * MILLISECOND } }),
  usesLink: (from, to) =>
    ![from.kind, to.kind].includes("client") || [from.id, to.id].includes(COORDINATOR),
  validateSettings(settings) {
    const { workers, slowWorkers } = planOf(settings.parameters);
    return slowWorkers < workers ? null : tooManySlow;
  },
  rules,
  monitors: [rightCounts, stragglersCovered, jobsServed],
  metrics: [mapPhase, taskChart],
  board: { figure: "tasks", side: "below" },
  dashboard: ["map-phase"],
  faults: { ...DEFAULT_FAULTS, stall: true, down: 2 },
  operations: [{ f: "count", label: "count", arguments: ["key"] }],
  keys: ["votes"],
  timers: [...clientTimers, "ping", "late", "mapTime", "reduceTime", "fetchTimeout"],
  renderers,
  legend,
  childFaces: { girl: ["Jo"] },
  pace: 1,
  violations: {
    "right-counts": ["The counts came out wrong", "The votes were counted wrong!"],
    "stragglers-covered": [
      "A task straggled while a worker sat idle",
      "No one helped a slow friend!",
    ],
  },
  lab,
  counterexamples,
});

/** Two doctors and a store; or a tester that plays two transactions in every order. */
import {
  lesson,
  definePresets,
  uniformMs,
  DEFAULT_FAULTS,
  workloadParameter,
  type Choices,
  type NodeSpec,
  type World,
} from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { database } from "../../protocols/isolation/database.ts";
import { doctor } from "../../protocols/isolation/doctor.ts";
import { parameters, rules } from "../../protocols/isolation/text.ts";
import { presetTexts } from "./text.ts";
import { lab } from "./lab.ts";
import type { Rollback } from "../../protocols/isolation/messages.ts";
import {
  anomalies,
  antidependencies,
  orders,
  schedule,
} from "../../protocols/isolation/metrics.ts";
import { monitors } from "../../protocols/isolation/invariants.ts";
import { DOCTORS } from "../../protocols/isolation/settings.ts";
import { tester } from "../../protocols/isolation/tester.ts";
import { legend, renderers } from "../../protocols/isolation/view.ts";

const STORE: NodeSpec = { id: "db", kind: "database", behavior: database };

const doctors = DOCTORS.map((id): NodeSpec => {
  const message: Rollback = { type: "Rollback", by: id };
  return { id, kind: "client", behavior: doctor, closes: { to: "db", message } };
});

function variantOf({ clients }: Choices) {
  const isTested = clients !== "doctors";
  const test: NodeSpec = { id: "tester", kind: "tester", behavior: tester, config: clients };
  const latency = isTested ? uniformMs(8, 8) : uniformMs(80, 120);
  const pair = { ann: { x: 0.14, y: 0.86 }, bob: { x: 0.86, y: 0.86 } };
  return {
    nodes: [STORE, ...(isTested ? [test] : doctors)],
    links: (from: NodeSpec, to: NodeSpec) => (from.kind === to.kind ? null : { latency }),
    layout: { db: { x: 0.5, y: 0.2 }, ...(isTested ? { tester: { x: 0.5, y: 0.8 } } : pair) },
  };
}

const TASKS = ["sign-off", "sign-on", "admit", "count"];
const both = (task: string) => (world: World) =>
  world.settings.parameters["clients"] === "doctors"
    ? DOCTORS.map((id) => `client ${id} ${task}`)
    : [];

export const scenario = lesson({
  id: "isolation",
  version: 2,
  ...variantOf({ clients: "doctors" }),
  variant: variantOf,
  parameters: [...parameters, workloadParameter],
  validateSettings: ({ parameters: { clients, data } }) =>
    clients !== "doctors" && data !== "rows"
      ? "The tester counts the orders of transactions; choose data in rows"
      : null,
  rules,
  monitors,
  metrics: [anomalies, orders, schedule, antidependencies],
  operations: TASKS.map((f) => ({ f, label: f.replace("-", " "), arguments: [] })),
  presets: definePresets(presetTexts, { admit: both("admit"), "sign-off": both("sign-off") }),
  faults: { ...DEFAULT_FAULTS, stall: true },
  renderers,
  legend,
  counterexamples,
  lab,
});

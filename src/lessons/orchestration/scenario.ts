/** The orchestration lesson: a ticket shop whose pods run on a small cluster, behind a load balancer. */
import { DEFAULT_FAULTS, lesson, nodeGroup, numberOf, uniformMs, withVariants } from "#sdk";
import { controlPlane } from "../../protocols/orchestration/control-plane.ts";
import { monitors } from "../../protocols/orchestration/invariants.ts";
import { kubelet } from "../../protocols/orchestration/kubelet.ts";
import { podCount, rollout } from "../../protocols/orchestration/metrics.ts";
import { service } from "../../protocols/orchestration/service.ts";
import { rules } from "../../protocols/orchestration/text.ts";
import { renderers } from "../../protocols/orchestration/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { BOTH_ZERO, childNames, namesOf, parameters } from "./text.ts";

function clusterOf(size: number) {
  const ids = Array.from({ length: size }, (_, i) => `n${i + 1}`);
  const column = (x: number) =>
    Object.fromEntries(ids.map((id, i) => [id, { x, y: 0.08 + (0.84 * i) / (size - 1) }]));
  return {
    nodes: [
      { id: "c1", kind: "client", behavior: service },
      ...nodeGroup(ids, { kind: "node", behavior: kubelet }),
      { id: "cp", kind: "control-plane", behavior: controlPlane },
    ],
    names: namesOf(ids),
    layout: { c1: { x: 0.1, y: 0.28 }, ...column(0.58), cp: { x: 0.94, y: 0.28 } },
    portrait: { c1: { x: 0.04, y: 0.2 }, ...column(0.96), cp: { x: 0.04, y: 0.92 } },
  };
}

export const scenario = lesson({
  id: "orchestration",
  ...withVariants(parameters, ({ nodes }) => clusterOf(numberOf(nodes))),
  emblems: { "control-plane": "control-knobs" },
  childNames,
  childFaces: { girl: ["Maya"] },
  links: (from, to) =>
    from.kind === to.kind ? null : { latency: uniformMs(180, 200), order: "fifo" },
  validateSettings: ({ parameters: given }) =>
    numberOf(given["max-surge"]) + numberOf(given["max-unavailable"]) > 0 ? null : BOTH_ZERO,
  rules,
  monitors,
  metrics: [rollout, podCount],
  faults: { ...DEFAULT_FAULTS, stall: true },
  operations: [{ f: "order", label: "order", arguments: [] }],
  timers: ["arrival", "timeout", "heartbeat", "reconcile"],
  pace: 1,
  renderers,
  violations: {
    converges: ["A missing pod wasn’t replaced in time", "A machine was missing for too long!"],
    "ready-first": ["An order went to a pod that wasn’t ready", "That machine wasn’t cold yet!"],
    "carts-readable": ["A pod couldn’t read a cart", "A machine couldn’t read an order!"],
  },
  lab,
  counterexamples,
});

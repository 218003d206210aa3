/** A joint bank account with a replica at each branch. Alice uses the first branch, and Bob uses the third. */
import {
  circleLayout,
  DEFAULT_FAULTS,
  lesson,
  nodeGroup,
  numberOf,
  SECOND,
  uniformMs,
  type NodeSpec,
} from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { accountHolder, type HolderConfig } from "../../protocols/total-order-broadcast/client.ts";
import { monitors } from "../../protocols/total-order-broadcast/invariants.ts";
import { replica } from "../../protocols/total-order-broadcast/machine.ts";
import { metrics } from "../../protocols/total-order-broadcast/metrics.ts";
import { parameters, rules } from "../../protocols/total-order-broadcast/text.ts";
import { legend, renderers } from "../../protocols/total-order-broadcast/view.ts";
import { lab } from "./lab.ts";
import { childNames, names } from "./text.ts";

const TRIANGLE = {
  r1: { x: 0.24, y: 0.78 },
  r2: { x: 0.5, y: 0.16 },
  r3: { x: 0.76, y: 0.78 },
};

function bankOf(count: number) {
  const ids = Array.from({ length: count }, (_, i) => `r${i + 1}`);
  return {
    nodes: [
      ...nodeGroup(ids, { kind: "replica", behavior: replica }),
      accountHolder("c1", "r1", "deposit"),
      accountHolder("c2", "r3", "interest"),
    ],
    layout: {
      ...(count === 3 ? TRIANGLE : circleLayout(ids, { y: 0.52, rx: 0.32, ry: 0.42, offset: -1 })),
      c1: { x: 0.06, y: 0.2 },
      c2: { x: 0.94, y: 0.2 },
    },
  };
}

const latency = uniformMs(150, 400);
const isHome = ({ config }: NodeSpec, { id }: NodeSpec) =>
  (config as HolderConfig | undefined)?.home === id;

export const scenario = lesson({
  id: "total-order-broadcast",
  emblems: { replica: "bank" },
  ...bankOf(3),
  variant: ({ replicas }) => bankOf(numberOf(replicas)),
  links: (a, b) =>
    (a.kind === "replica" && b.kind === "replica") || isHome(a, b) || isHome(b, a)
      ? { latency }
      : null,
  parameters,
  rules,
  faults: { ...DEFAULT_FAULTS, stall: true },
  operations: [
    { f: "deposit", label: "deposit", arguments: [] },
    { f: "interest", label: "collect interest", arguments: [] },
    { f: "read", label: "check the balance", arguments: [] },
  ],
  monitors,
  metrics,
  dashboard: ["cost", "orders"],
  renderers,
  names,
  childNames,
  childFaces: { girl: ["Mia"], boy: ["Ben"] },
  legend,
  pace: 0.3,
  recovery: 15 * SECOND,
  violations: {
    agreement: ["A replica missed an update (no agreement)", "Someone missed the news!"],
    "identical-replicas": ["The same updates left different balances", "The totals don’t match!"],
  },
  lab,
  counterexamples,
});

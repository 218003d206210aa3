/**
 * Three front ends, each with its own users, share one server. Retries can sustain an overload long after its cause is
 * gone, and the callers defend against that with breakers, retry budgets, and jitter.
 */
import {
  lesson,
  numberOf,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  type Choices,
  type NodeId,
  type Position,
} from "#sdk";
import * as invariants from "../../protocols/circuit-breaker/invariants.ts";
import { loadAndGoodput } from "../../protocols/circuit-breaker/metrics.ts";
import {
  callerConfig,
  callingNodes,
  callingTimers,
} from "../../protocols/circuit-breaker/nodes.ts";
import { outage } from "../../protocols/circuit-breaker/outage.ts";
import { usersServed } from "../../protocols/circuit-breaker/progress.ts";
import { CALLER } from "../../protocols/circuit-breaker/state.ts";
import { callingLegend, callingRenderers } from "../../protocols/circuit-breaker/view.ts";
import {
  bulkhead,
  cascade,
  herd,
  loop,
  restart,
  slowdown,
  store,
  storefronts,
  traffic,
  worstCase,
} from "../../protocols/circuit-breaker/store.ts";
import { totals } from "../../protocols/circuit-breaker/totals.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { faultPresets } from "./presets.ts";
import { parameters, rules } from "./text.ts";
import { examples } from "../../protocols/circuit-breaker/examples.ts";
import { lab } from "./lab.ts";

const layout: Readonly<Record<NodeId, Position>> = {
  c1: { x: 0.14, y: 0.2 },
  c2: { x: 0.16, y: 0.7 },
  c3: { x: 0.5, y: 0.74 },
  s1: { x: 0.86, y: 0.24 },
};

function variantOf({ "open-time": openTime = "2s" }: Choices) {
  const config = { ...callerConfig, sleepWindow: numberOf(openTime) };
  return {
    nodes: callingNodes.map((node) => (node.kind === CALLER ? { ...node, config } : node)),
    monitors: [
      invariants.goodputReturns,
      invariants.retriesBounded,
      invariants.retriesSpread,
      usersServed(config),
    ],
  };
}

export const scenario = lesson({
  id: "circuit-breaker",
  emblems: { server: "shopping-bags" },
  ...variantOf({}),
  variant: variantOf,
  layout,
  portrait: {
    c1: { x: 0, y: 0.05 },
    c2: { x: 0.9, y: 0.05 },
    c3: { x: 0, y: 0.85 },
    s1: { x: 1, y: 0.85 },
  },
  names: { c1: "Web", c2: "Mobile", c3: "Kiosk", s1: "Catalog" },
  childNames: {
    c1: "Ms. Lee",
    c2: "Mr. Diaz",
    c3: "Ms. Hill",
    s1: "Chef Sam",
    "first attempt": "first note",
    retry: "extra note",
    breaker: "break switch",
    "the breaker is open": "taking a break",
    "requests at server": "notes in the kitchen",
    "breaker trips": "breaks taken",
    "retry budget": "sticker rule",
    jitter: "dice rule",
    Load: "Hungry kids",
    "30%": "Few",
    "50%": "Some",
    "60%": "Lots",
    "70%": "Tons",
    "150%": "Too many",
    "Maximum retries": "Extra notes",
    "queue over time": "pile as time goes by",
    Goodput: "Happy kids",
    capacity: "what he can cook",
    "can’t retry": "all out",
    "emblem shopping-bags": "pancakes",
    "emblem coin": "glowing-star",
    trial: "test",
    "Rejected!": "Not now!",
    "The big sale": "Pancake day",
    "three clients": "three teachers",
    "no queue": "no pile",
    queue: "pile",
    timeout: "no answer",
    Page: "Pancake",
    "Got the page": "Got a pancake",
    "Waited for an error": "Waited for nothing",
    "back up": "awake",
    "Open time": "Break time",
    "How long should the breaker stay open?": "How long should the break be?",
    Closed: "Go",
    Open: "Stop",
    "Half-open": "Testing",
    closed: "go",
    open: "stop",
    "half-open": "testing",
    workers: "pans",
    "When the retries arrive": "When the notes arrive",
    Breaker: "Break switch",
  },
  // Like TCP, links deliver messages in order.
  links: (from, to) =>
    from.kind === to.kind ? null : { latency: uniformMs(80, 120), order: "fifo" },
  parameters,
  childFaces: { boy: ["Chef Sam"] },
  lab,
  rules,
  violations: {
    "goodput-returns": ["Goodput stayed low", "Too few pancakes!"],
    "retries-bounded": ["Too many retries", "Too many notes!"],
    "retries-spread": ["Retries went out in a herd", "Too many notes at the same time!"],
  },
  metrics: [
    loadAndGoodput,
    store,
    ...storefronts,
    restart,
    slowdown,
    traffic,
    cascade,
    herd,
    loop,
    worstCase,
    bulkhead,
    totals,
    outage,
    ...examples,
  ],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0, duplication: 0 },
  timers: callingTimers,
  operations: [{ f: "request", label: "request", arguments: [] }],
  renderers: callingRenderers,
  legend: callingLegend,
  presets: faultPresets,
  recovery: 40 * SECOND,
  counterexamples,
});

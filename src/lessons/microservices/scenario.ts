/** A shop and its three services, connected directly or through a service bus. */
import {
  lesson,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  type Choices,
  type NodeSpec,
  type QueueConfig,
} from "#sdk";
import { bus } from "../../protocols/microservices/bus.ts";
import {
  jam,
  littlesLaw,
  monolith,
  paymentLine,
  roads,
  scoredStore,
  store,
  storeNow,
  threadPool,
} from "../../protocols/microservices/pictures.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/microservices/text.ts";
import { presets } from "./text.ts";
import { examples } from "../../protocols/microservices/examples.ts";
import { lab } from "./lab.ts";
import {
  availability,
  busHours,
  downtime,
  goodput,
  outcomes,
} from "../../protocols/microservices/metrics.ts";
import {
  boundedBacklog,
  checkoutSurvives,
  freshBeforeExpired,
  keepsGoodput,
} from "../../protocols/microservices/invariants.ts";
import { customersServed } from "../../protocols/microservices/progress.ts";
import { service, SERVICE_TIME } from "../../protocols/microservices/services.ts";
import { shop } from "../../protocols/microservices/shop.ts";
import { legend, renderers } from "../../protocols/microservices/view.ts";

const latency = uniformMs(15, 25);

function variant({ wiring }: Choices) {
  const hub = wiring === "bus" ? "bus" : "shop";
  const nodes: NodeSpec[] = [
    { id: "shop", kind: "client", behavior: shop },
    ...Object.entries(SERVICE_TIME).map(([id, time]) => {
      const config: QueueConfig = { workers: 1, service: time };
      return { id, kind: "service", behavior: service, config };
    }),
    ...(hub === "bus" ? [{ id: "bus", kind: "bus", behavior: bus }] : []),
  ];
  return {
    nodes,
    links: (from: NodeSpec, to: NodeSpec) =>
      from.id === hub || to.id === hub ? { latency } : null,
    layout: {
      shop: { x: hub === "bus" ? 0.24 : 0.34, y: 0.47 },
      stock: { x: 0.82, y: 0.18 },
      pay: { x: 0.82, y: 0.47 },
      recs: { x: 0.82, y: 0.78 },
      ...(hub === "bus" && { bus: { x: 0.5, y: 0.47 } }),
    },
    portrait: {
      shop: { x: 0, y: hub === "bus" ? 0 : 0.2 },
      stock: { x: 1, y: 0 },
      pay: { x: 1, y: 0.5 },
      recs: { x: 1, y: 1 },
      ...(hub === "bus" && { bus: { x: 0, y: 0.9 } }),
    },
    timers: [
      "nextOrder",
      "nextPage",
      "timeout",
      "serviceTime",
      ...(hub === "bus" ? ["translation"] : []),
    ],
  };
}

export const scenario = lesson({
  id: "microservices",
  emblems: {
    shop: "convenience-store",
    stock: "package",
    pay: "credit-card",
    recs: "sparkles",
    bus: "bus",
  },
  ...variant({}),
  variant,
  parameters,
  childFaces: { girl: ["Cashier"], boy: ["Runner"] },
  lab,
  rules,
  violations: {
    "checkout-survives": ["Page views crowded out an order", "Balloons got in the way of lunch!"],
    "checkout-goodput": ["Most orders failed for a while", "Most kids missed lunch!"],
    "bounded-backlog": ["A queue grew too long", "The line got too long!"],
    "fresh-before-expired": ["An expired request was served first", "An old order went first!"],
  },
  monitors: [checkoutSurvives, boundedBacklog, freshBeforeExpired, keepsGoodput, customersServed],
  metrics: [
    outcomes,
    goodput,
    store,
    jam,
    availability,
    downtime,
    littlesLaw,
    paymentLine,
    monolith,
    storeNow,
    threadPool,
    scoredStore,
    roads,
    busHours,
    ...examples,
  ],
  // Calls use TCP, which never delivers a message twice.
  faults: { ...DEFAULT_FAULTS, stall: true, duplication: 0 },
  operations: ["order", "page"].map((f) => ({ f, label: f, arguments: [] })),
  names: { shop: "Shop", stock: "Inventory", pay: "Payments", recs: "Recommendations", bus: "Bus" },
  childNames: {
    shop: "Waiters",
    stock: "Kitchen",
    pay: "Cashier",
    recs: "Balloons",
    bus: "Runner",
    Customers: "Kids",
    "Who is waiting for whom?": "Where are the waiters?",
    "refused (no thread)": "kids turned away",
    "stopped by bulkhead": "no balloon pass",
    Monolith: "One counter",
    Microservices: "Four counters",
    clerk: "waiter",
    clerks: "waiters",
    threads: "waiters",
    "no thread": "no waiter",
    "page views": "balloons",
    order: "lunch",
    "page view": "balloon",
    "Just for you": "A balloon",
    Bestsellers: "A sticker",
    Loading: "Waiting",
    Error: "Uh-oh!",
    "Ordered!": "Yum!",
    fallback: "sticker",
    Down: "Closed",
    "One program": "One counter",
    "Buy now": "Hungry!",
    Oldest: "Front",
    "Your call is": "Hold on!",
    "important to us": "Still pumping",
    "Bulkhead passes": "Balloon passes",
    "emblem convenience-store": "fork-and-knife-with-plate",
    "emblem shopping-cart": "fork-and-knife-with-plate",
    "emblem sparkles": "balloon",
    "emblem package": "sandwich",
    orders: "lunches",
    "check item": "sandwich?",
    charge: "pay",
    suggest: "balloon?",
    "Full: rejected!": "Sorry, not now!",
    "The line at": "The line for the",
    "emblem running-shoe": "balloon",
    "gave up": "went home",
    bulkhead: "balloon rule",
    Bulkhead: "Balloon rule",
  },
  renderers,
  legend,
  presets,
  pace: 0.25,
  recovery: 12 * SECOND,
  counterexamples,
});

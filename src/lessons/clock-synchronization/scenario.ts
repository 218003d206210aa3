/** Assembles the lesson: phones with wrong clocks race for tickets, and a time server tells them the time. */
import {
  afterMs,
  DEFAULT_FAULTS,
  definePresets,
  lesson,
  nodeGroup,
  numberOf,
  SECOND,
  uniformMs,
  withVariants,
  type Choices,
  type NodeSpec,
  type Position,
} from "#sdk";
import { boxOffice } from "../../protocols/clock-synchronization/box-office.ts";
import { monitors } from "../../protocols/clock-synchronization/invariants.ts";
import { estimates, unfairSales } from "../../protocols/clock-synchronization/metrics.ts";
import { clockGap, offsets } from "../../protocols/clock-synchronization/offsets.ts";
import { phone } from "../../protocols/clock-synchronization/phone.ts";
import { parameters, presetTexts, rules } from "../../protocols/clock-synchronization/text.ts";
import { timeServer } from "../../protocols/clock-synchronization/time-server.ts";
import { renderers } from "../../protocols/clock-synchronization/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { childNames, names } from "./text.ts";

const POSITIONS: Readonly<Record<string, Position>> = {
  c1: { x: 0.08, y: 0.5 },
  c2: { x: 0.92, y: 0.5 },
  c3: { x: 0.25, y: 0.9 },
  c4: { x: 0.75, y: 0.9 },
  ts: { x: 0.5, y: 0.08 },
  box: { x: 0.5, y: 0.92 },
};

function variant({ algorithm, phones, request, reply, jitter }: Choices) {
  const buyers = ["c1", "c2", "c3", "c4"].slice(0, numberOf(phones));
  const hasServer = algorithm !== "berkeley";
  const nodes = [
    ...nodeGroup(buyers, { kind: "client", behavior: phone }),
    ...(hasServer ? [{ id: "ts", kind: "time-server", behavior: timeServer }] : []),
    { id: "box", kind: "box-office", behavior: boxOffice },
  ];
  const source = hasServer ? "ts" : "c1";
  function links(from: NodeSpec, to: NodeSpec) {
    const ends = [from.id, to.id];
    if (ends.includes("box")) return ends.includes("ts") ? null : { latency: uniformMs(150, 300) };
    if (!ends.includes(source)) return null;
    const low = numberOf(to.id === source ? request : reply);
    return { latency: { type: "uniform", low, high: low + numberOf(jitter) } } as const;
  }
  return { nodes, links, layout: Object.fromEntries(nodes.map(({ id }) => [id, POSITIONS[id]!])) };
}

export const scenario = lesson({
  id: "clock-synchronization",
  emblems: { "time-server": "satellite", "box-office": "ticket" },
  names,
  childNames,
  ...withVariants(parameters, variant),
  rules,
  monitors,
  metrics: [offsets, unfairSales, estimates, clockGap],
  // Random drift would affect only the servers, whose clocks are assumed to be accurate.
  faults: { ...DEFAULT_FAULTS, drift: 0 },
  operations: [{ f: "buy", label: "buy", arguments: [] }],
  timers: ["poll", "thinkTime", "timeout", "reply", "closeSale"],
  renderers,
  presets: definePresets(presetTexts, {
    wrong: () => ["clock c1 +600ms", "clock c2 -900ms"],
    drift: () => ["drift c1 1.05", "drift c2 0.95"],
    race: (world) => ["client c1 buy", afterMs(world, 50, "client c2 buy")],
    asymmetric: ["set request 10ms", "set reply 90ms", "set jitter 0ms", "set drift 0%"],
  }),
  board: { figure: "offsets", side: "below" },
  dashboard: ["estimates"],
  recovery: 8 * SECOND,
  counterexamples,
  violations: {
    "never-backward": ["A clock ran backward", "A watch went backward!"],
  },
  lab,
});

/** A scenario with 100 nodes and 1,000 messages in flight, for measuring the page's rendering. */
import { between, drawAgain, pick } from "../../src/sim/random.ts";
import type { Behavior, Effect, NodeId } from "../../src/sim/behavior.ts";
import type { Position } from "../../src/sdk/view/scenario-view.ts";
import type { LessonScenario } from "../../src/sdk/lesson-scenario.ts";
import type { NodeRenderer } from "../../src/sdk/view/view.ts";

const COUNT = 100;
/** Each node sends ten messages per second and each takes about a second, so about 1,000 are in flight. */
const LATENCY = { type: "uniform", low: 900_000, high: 1_100_000 } as const;
const tick = (delay: number): Effect => ({
  type: "setTimer",
  params: { id: "tick", label: "tick", delay, event: { type: "tick" } },
});

interface Member {
  readonly peers: readonly NodeId[];
  readonly heard: number;
}

const member: Behavior<Member> = {
  boot: ({ peers, random }) => ({
    state: { peers, heard: 0 },
    effects: [tick(between(random, 1, 100_000))],
  }),
  react(state, event) {
    if (event.type !== "tick") return { state: { ...state, heard: state.heard + 1 }, effects: [] };
    const to = pick(drawAgain(event.random, 1), state.peers);
    return {
      state,
      effects: [
        { type: "send", params: { to, message: { type: "Rumour" } } },
        tick(between(event.random, 80_000, 120_000)),
      ],
    };
  },
  stateName: () => "member",
  data: (state) => state,
};

const renderer: NodeRenderer = {
  body: "server",
  room: { role: true },
  view: (state) => ({
    role: "member",
    tone: "follower",
    shape: "circle",
    badge: { text: "1", epoch: 1, title: "epoch 1" },
    fields: [{ name: "heard", value: String((state as Member).heard), durable: false }],
    cells: [],
    ring: "tick",
  }),
  down: () => ({ fields: [], cells: [] }),
  message: () => ({ glyph: "circle", tone: "follower", label: "Rumour", fields: [] }),
  narrate: () => null,
};

const ids = Array.from({ length: COUNT }, (_, i) => `n${i + 1}`);
const layout: Record<NodeId, Position> = Object.fromEntries(
  ids.map((id, i) => [
    id,
    { x: 0.06 + (0.88 * (i % 10)) / 9, y: 0.08 + (0.84 * Math.floor(i / 10)) / 9 },
  ]),
);

export const scenario: LessonScenario = {
  // Use the CAP lesson's ID, so that the real page loads this scenario in place of that lesson.
  id: "cap",
  version: 1,
  nodes: ids.map((id) => ({ id, kind: "member", behavior: member })),
  links: () => ({ latency: LATENCY }),
  parameters: [],
  rules: [],
  monitors: [],
  metrics: [],
  faults: {
    crash: true,
    cut: true,
    partition: true,
    pause: true,
    loss: 0,
    duplication: 0,
    drift: 0,
    down: 10,
  },
  operations: [],
  keys: [],
  timers: ["tick"],
  renderers: { member: renderer },
  layout,
  legend: [],
  presets: [],
  pace: 1,
  recovery: 0,
};

/** A manager and four agents of two companies: cards, bids, tasks, and work that is sometimes wrong. */
import { SECOND } from "../../kernel/time.ts";
import { lesson, uniformMs, USUAL_FAULTS } from "../../protocols/lesson.ts";
import { AGENT, agentNode, DELAYS } from "./agent.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { parameters } from "./en/knobs.ts";
import { presets } from "./en/presets.ts";
import { rules } from "./en/rules.ts";
import { lab } from "./lab.ts";
import { MANAGER, managerNode, SKILL } from "./manager.ts";
import type { Card } from "./messages.ts";
import { bids, lifeCycle, organisations, steps, tally } from "./meters.ts";
import { doneOnce, oneFinalState } from "./promises.ts";
import { legend, renderers } from "./view.ts";

const CARDS: Record<string, Card> = {
  a1: { organisation: "company A", skill: SKILL },
  a2: { organisation: "company A", skill: SKILL },
  b1: { organisation: "company B", skill: SKILL },
  b2: { organisation: "company B", skill: "draw" },
};
const latency = uniformMs(80, 120);

export const scenario = lesson({
  id: "agents",
  nodes: [
    { id: "c1", kind: MANAGER, behavior: managerNode },
    ...Object.entries(CARDS).map(([id, config]) => ({
      id,
      kind: AGENT,
      behavior: agentNode,
      config,
    })),
  ],
  links: (from, to) => (from.kind === to.kind ? null : { latency }),
  layout: {
    c1: { x: 0.5, y: 0.52 },
    a1: { x: 0.16, y: 0.3 },
    a2: { x: 0.16, y: 0.74 },
    b1: { x: 0.84, y: 0.3 },
    b2: { x: 0.84, y: 0.74 },
  },
  parameters,
  lab,
  rules,
  monitors: [doneOnce, oneFinalState],
  metrics: [tally, organisations, bids, lifeCycle, steps],
  operations: ["delegate", "cancel"].map((f) => ({ f, label: f, arguments: [] })),
  timers: ["nextJob", "deadline", "timeout", ...Object.keys(DELAYS)],
  recovery: 10 * SECOND,
  presets,
  faults: { ...USUAL_FAULTS, stall: true },
  renderers,
  legend,
  counterexamples,
});

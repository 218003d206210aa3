/** A manager that assigns jobs, and four agents from two companies that bid on them and sometimes make mistakes. */
import { lesson, SECOND, uniformMs, DEFAULT_FAULTS } from "#sdk";
import { AGENT, agentNode, DELAYS } from "../../protocols/agents/agent.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/agents/text.ts";
import { childNames, presets } from "./text.ts";
import { lab } from "./lab.ts";
import { MANAGER, managerNode, SKILL } from "../../protocols/agents/manager.ts";
import type { AgentCard } from "../../protocols/agents/messages.ts";
import { examples, pictures } from "../../protocols/agents/restaurant.ts";
import { steps } from "../../protocols/agents/close-ups.ts";
import { finalStates, flaws, stranded, tally } from "../../protocols/agents/metrics.ts";
import { doneOnce, oneFinalState } from "../../protocols/agents/invariants.ts";
import { jobsEnd } from "../../protocols/agents/progress.ts";
import { legend, renderers } from "../../protocols/agents/view.ts";

const CARDS: Record<string, AgentCard> = {
  a1: { organization: "Acme", skill: SKILL },
  a2: { organization: "Acme", skill: SKILL },
  b1: { organization: "Bolt", skill: SKILL },
  b2: { organization: "Bolt", skill: "draw" },
};
const latency = uniformMs(80, 120);

export const scenario = lesson({
  id: "agents",
  emblems: { agent: "robot" },
  version: 2,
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
  portrait: {
    c1: { x: 0.5, y: 0.5 },
    a1: { x: 0, y: 0 },
    a2: { x: 0, y: 1 },
    b1: { x: 1, y: 0 },
    b2: { x: 1, y: 1 },
  },
  board: { figure: "steps", side: "right" },
  names: { c1: "Alice", a1: "Ace", a2: "Cog", b1: "Bolt", b2: "Dot" },
  childNames,
  parameters,
  lab,
  rules,
  monitors: [doneOnce, oneFinalState, jobsEnd],
  metrics: [tally, steps, flaws, finalStates, stranded, ...pictures, ...examples],
  operations: ["delegate", "cancel"].map((f) => ({ f, label: f, arguments: [] })),
  timers: ["nextJob", "deadline", "timeout", ...Object.keys(DELAYS)],
  recovery: 10 * SECOND,
  presets,
  faults: { ...DEFAULT_FAULTS, stall: true },
  renderers,
  legend,
  violations: {
    "done-once": ["A job was done twice", "One order made two cakes!"],
    "one-final-state": ["A task’s reports conflicted", "A baker told two stories!"],
  },
  counterexamples,
});

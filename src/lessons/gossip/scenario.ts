/**
 * Gossip: members who tell each other an update as neighbours tell a rumour. Everybody may be told by everybody; whom one tells, chance
 * decides. Up to a thousand members, so that log₂n + ln n is something to see.
 */
import { lesson, SECOND, DEFAULT_FAULTS, numberOf } from "#sdk";
import { groups, infections } from "../../protocols/epidemic/figure.ts";
import { everyoneHears, nothingForgotten } from "../../protocols/epidemic/invariants.ts";
import { spreading } from "../../protocols/epidemic/metrics.ts";
import { members, LINK_CONDITIONS } from "../../protocols/epidemic/nodes.ts";
import { MEMBER } from "../../protocols/epidemic/state.ts";
import { epidemicLegend, memberRenderer } from "../../protocols/epidemic/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { positionsFor } from "./positions.ts";
import { faultPresets } from "./presets.ts";
import { parameters, rules } from "./text.ts";

/** What so many members make different. A thousand calls in a round want more time to be looked at. */
const variantFor = (count: number) => ({
  nodes: members(count),
  layout: positionsFor(count),
  pace: count < 1_000 ? 0.5 : 0.25,
});

export const scenario = lesson({
  id: "gossip",
  ...variantFor(100),
  variant: ({ members: count }) => variantFor(numberOf(count)),
  links: () => LINK_CONDITIONS,
  parameters,
  rules,
  monitors: [everyoneHears, nothingForgotten],
  metrics: [spreading, groups, infections],
  faults: { ...DEFAULT_FAULTS, loss: 0.5, duplication: 0.3, drift: 0, down: 5 },
  renderers: { [MEMBER]: memberRenderer },
  legend: epidemicLegend,
  presets: faultPresets,
  recovery: 40 * SECOND,
  counterexamples,
  lab,
});

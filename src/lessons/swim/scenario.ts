/** SWIM: a ring of members, none of which watches all others, and news that ride on pings. */
import { circleLayout, lesson, DEFAULT_FAULTS, numberOf } from "#sdk";
import { opinions } from "../../protocols/swim/figure.ts";
import { accuracy, noFalseSuspicion, strongCompleteness } from "../../protocols/swim/invariants.ts";
import { failures, firstPings } from "../../protocols/swim/metrics.ts";
import { parameters } from "../../protocols/swim/text.ts";
import { groupOf, swimLatency, swimTimers } from "../../protocols/swim/nodes.ts";
import { memberRenderer, swimLegend } from "../../protocols/swim/view.ts";
import { MEMBER } from "../../protocols/swim/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { presets } from "./presets.ts";
import { rules } from "./text.ts";
import { lab } from "./lab.ts";

function variantFor(members: number) {
  const nodes = groupOf(members);
  const ids = nodes.map(({ id }) => id);
  return { nodes, layout: circleLayout(ids, { y: 0.45, rx: 0.4, ry: 0.34 }) };
}

export const scenario = lesson({
  id: "swim",
  version: 2,
  ...variantFor(8),
  variant: ({ members }) => variantFor(numberOf(members)),
  links: () => ({ latency: swimLatency }),
  parameters,
  lab,
  rules,
  monitors: [strongCompleteness, accuracy, noFalseSuspicion],
  metrics: [firstPings, failures, opinions],
  faults: { ...DEFAULT_FAULTS, loss: 0.3, drift: 0, down: 3 },
  timers: swimTimers,
  renderers: { [MEMBER]: memberRenderer },
  legend: swimLegend,
  presets,
  counterexamples,
});

/**
 * Paxos: two friends want to name a kitten and ask five keepers of notebooks, who write slowly; two more want to know. One
 * name is chosen, no matter who sleeps and whatever is lost, and it may take chance to come to it.
 */
import { lesson, SECOND, uniformMs, DEFAULT_FAULTS } from "#sdk";
import { ballots } from "../../protocols/paxos/figure.ts";
import { consensus, p2c } from "../../protocols/paxos/invariants.ts";
import { acceptances, cost } from "../../protocols/paxos/metrics.ts";
import { paxosLegend, paxosRenderers } from "../../protocols/paxos/view.ts";
import { ACCEPTOR } from "../../protocols/paxos/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { presets } from "./presets.ts";
import { world } from "./selectors.ts";
import { parameters, rules } from "./text.ts";
import { lab } from "./lab.ts";

export const scenario = lesson({
  id: "paxos",
  ...world({ start: "self", proposers: "2", acceptors: "5", disks: "slow" }),
  variant: world,
  // Everybody talks with acceptors, and with nobody else.
  links: (from, to) =>
    (from.kind === ACCEPTOR) === (to.kind === ACCEPTOR) ? null : { latency: uniformMs(115, 135) },
  parameters,
  rules,
  monitors: [...consensus, p2c],
  metrics: [acceptances, cost, ballots],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 },
  renderers: paxosRenderers,
  legend: paxosLegend,
  presets,
  pace: 0.3,
  recovery: 16 * SECOND,
  lab,
  counterexamples,
});

/** Byzantine generals: a commander, two to six lieutenants, oral messages, and the traitors whom the learner chooses. */
import type { FaultPreset } from "../../sdk/teaching/preset.ts";
import { SECOND } from "../../kernel/time.ts";
import { lesson } from "../../protocols/lesson.ts";
import { retold, told } from "../../protocols/byzantine-generals/figure.ts";
import { interactiveConsistency } from "../../protocols/byzantine-generals/invariants.ts";
import { loyalty, messagesPerOrder } from "../../protocols/byzantine-generals/meters.ts";
import { topics } from "../../protocols/byzantine-generals/topics.ts";
import { byzantineBehaviors } from "../../protocols/byzantine-generals/treacheries.ts";
import { generalsLegend, generalsRenderers } from "../../protocols/byzantine-generals/view.ts";
import { presetsOf } from "../../protocols/presets.ts";
import { GENERALS, LATENCY, variant } from "./camp.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { presetTexts } from "./en/presets.ts";
import { rules } from "./en/rules.ts";
import { parameters } from "./en/knobs.ts";
import { lab } from "./lab.ts";

/** Makes somebody a traitor, or honest again. */
function turning(who: "first" | "last", as: string): FaultPreset["script"] {
  return ({ nodes }) => {
    const { spec, traitor } = who === "first" ? nodes[0]! : nodes.at(-1)!;
    return [`traitor ${spec.id} ${traitor === null ? as : "honest"}`];
  };
}

const presets = presetsOf(presetTexts, {
  commander: turning("first", "splits"),
  lieutenant: turning("last", "inverts"),
  three: [
    "set generals 3",
    "rule enough-loyal off",
    "set order attack",
    "at 0s traitor g2 inverts",
  ],
  "one-too-many": [
    "rule enough-loyal off",
    "set m 2",
    "set order attack",
    "at 0s traitor g3 inverts",
  ],
  seven: [
    "set generals 7",
    "set m 2",
    "set order attack",
    "at 0s traitor g0 lies-to-odd",
    "at 0s traitor g6 splits",
  ],
});

export const scenario = lesson({
  id: "byzantine-generals",
  ...variant({ generals: GENERALS[0] }),
  variant,
  links: () => ({ latency: { type: "uniform", ...LATENCY } }),
  parameters,
  rules,
  monitors: interactiveConsistency,
  metrics: [loyalty, messagesPerOrder, told, retold],
  byzantineBehaviors,
  topics,
  renderers: generalsRenderers,
  legend: generalsLegend,
  presets,
  recovery: 8 * SECOND,
  lab,
  counterexamples,
});

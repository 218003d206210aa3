/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { ENOUGH_LOYAL } from "../../../protocols/byzantine-generals/lieutenant-state.ts";

export const rules: readonly Rule[] = [
  {
    id: ENOUGH_LOYAL,
    label: "enough loyal",
    eli5: "For each fibber there must be more than twice as many friends who tell the truth. With fewer the question who fibs has no answer, and nobody reckons with fibbers at all.",
    expert:
      "n > 3m. Orders are passed on only as often as so many generals bear: m is at most ⌊(n−1)/3⌋, however many are asked for. Off: OM(m) runs with too few, and one traitor is enough to talk a loyal lieutenant out of a loyal commander’s order.",
    source: "Lamport, Shostak & Pease 1982 §2 and Theorem 1",
    realWorld:
      "SIFT, the flight computer that SRI built for NASA (Wensley and others, 1978), is where the problem was found and solved. Driscoll and others (SAFECOMP 2003) tell of a fly-by-wire airliner with units enough for two such faults and nothing that made them agree: each fault took two or three units with it, and the fleet was days from being grounded.",
  },
];

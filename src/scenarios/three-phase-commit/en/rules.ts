/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";

export const rules: readonly Rule[] = [
  {
    id: "ask-the-others",
    label: "ask the others",
    eli5: "If the planner is silent, ask the other shops before you do anything. One of them may know more than you.",
    expert:
      "With three phases, a participant that times out runs the termination protocol. Off: it commits if it has a pre-commit and aborts if not. A pre-commit that reaches only some then splits the decision.",
    source: "BHG 1987, ch. 7",
    realWorld:
      "Keidar and Dolev’s E3PC (1995) keeps it, and asks for more: a majority must answer before anybody decides.",
  },
  {
    id: "ask-after-restart",
    label: "ask after a restart",
    eli5: "After a nap, ask what has happened. The others have not waited for you.",
    expert:
      "With three phases, a participant that restarts prepared asks for the decision. Off: it commits if its log holds a pre-commit and aborts if not, although the others may have decided otherwise meanwhile.",
    source: "BHG 1987, ch. 7",
    realWorld:
      "Skeen and Stonebraker (1983) studied recovery without asking anybody. They call it independent recovery, and prove that it works for a limited class of failures only.",
  },
];

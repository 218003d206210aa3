/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { STORE } from "../store.ts";

export const storeParameter: Parameter = {
  id: STORE,
  label: "Consistency model",
  help: "Which store the replicas keep, from the strongest to the weakest; turning it opens an empty one, for the same clients.",
  atStart: true,
  values: [
    {
      value: "strong",
      label: "Strong",
      help: "Linearizable: every read and every write gets a number from the sequencer.",
    },
    {
      value: "sequential",
      label: "Sequential",
      help: "Writes get a number; reads are answered from the copy at hand.",
    },
    {
      value: "causal",
      label: "Causal",
      help: "Reads and writes at hand; a write takes effect elsewhere after its causes.",
    },
    {
      value: "eventual",
      label: "Eventual",
      help: "Reads and writes at hand; the last stamp wins, and copies are compared now and then.",
    },
    {
      value: "weak",
      label: "Weak",
      help: "Reads and writes at hand; each write is sent once, and what comes last stays.",
    },
  ],
};

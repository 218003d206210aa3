/** The promises’ cards, and what is said when one is broken. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { Bit } from "../round.ts";
import { gameOf } from "./notes.ts";

export const invariantInfo = {
  agreement: {
    id: "agreement",
    title: "Agreement: no two nodes decide differently",
    eli5: "All friends settle on the same game.",
    source: "Fischer, Lynch & Paterson 1985",
  },
  validity: {
    id: "validity",
    title: "Validity: the decision is some node’s input",
    eli5: "They settle on a game that one of them wanted.",
    source: "Ben-Or 1983",
  },
};

interface Decision {
  readonly node: NodeId;
  readonly value: Bit;
}

export const verdicts = {
  split: (a: Decision, b: Decision) => ({
    eli5: `${a.node} goes out to play ${gameOf(a.value)}, and ${b.node} to play ${gameOf(b.value)}.`,
    expert: `${a.node} has decided ${a.value}, and ${b.node} has decided ${b.value}.`,
  }),
  unwanted: (node: NodeId, value: Bit) => ({
    eli5: `${node} goes out to play ${gameOf(value)}, which nobody wanted.`,
    expert: `${node} has decided ${value}, which was no node’s input.`,
  }),
};

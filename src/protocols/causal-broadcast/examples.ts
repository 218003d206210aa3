/** These pictures show examples that the run doesn't simulate, so they have no facts. */
import { fixedPicture } from "#sdk";

export const examples = [
  fixedPicture("sequencer", {
    name: "causal-broadcast/sequencer",
    title: "You’re the sequencer",
  }),
  fixedPicture("packaging", {
    name: "causal-broadcast/packaging",
    title: "How big does a timestamp get?",
  }),
  fixedPicture("shuffle", {
    name: "causal-broadcast/shuffle",
    title: "Shuffle your copy of the chat",
  }),
];

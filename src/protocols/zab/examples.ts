/** The pictures of ideas that the simulation doesn't run. */
import { figureMetric, type Illustration } from "#sdk";

export const examples = [
  figureMetric("entries", (): Illustration<null> => ({
    type: "illustration",
    name: "zab/entries",
    title: "Can you break both box offices?",
    facts: null,
  })),
  figureMetric("sync", (): Illustration<null> => ({
    type: "illustration",
    name: "zab/sync",
    title: "Catch up, and then answer",
    facts: null,
  })),
];

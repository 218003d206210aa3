/** Pictures of examples, which take no facts from the run. */
import { fixedPicture } from "#sdk";

export const examples = [
  fixedPicture("twice", { name: "circuit-breaker/twice", title: "What if both attempts run?" }),
  fixedPicture("layers", { name: "circuit-breaker/layers", title: "One click, three layers" }),
  fixedPicture("spread", { name: "circuit-breaker/spread", title: "When do 20 retries arrive?" }),
  fixedPicture("threshold", {
    name: "circuit-breaker/threshold",
    title: "Two bad days, ten attempts each",
  }),
];

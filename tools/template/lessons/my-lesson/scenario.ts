/**
 * Assembles the lesson: one weather station and two boards that display its bulletins, connected by links with variable
 * latency.
 */
import { circleLayout, lesson, MILLISECOND } from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { neverBackwards } from "../../protocols/my-lesson/invariants.ts";
import { station } from "../../protocols/my-lesson/machine.ts";
import { legend, renderer } from "../../protocols/my-lesson/view.ts";
import { rules } from "../../protocols/my-lesson/text.ts";
import { lab } from "./lab.ts";

const NODES = ["w", "a", "b"];

export const scenario = lesson({
  id: "my-lesson",
  nodes: NODES.map((id) => ({
    id,
    kind: "station",
    behavior: station,
    config: { sends: id === "w" },
  })),
  links: () => ({
    latency: { type: "uniform", low: 300 * MILLISECOND, high: 600 * MILLISECOND },
  }),
  rules,
  monitors: [neverBackwards],
  renderers: { station: renderer },
  layout: circleLayout(NODES),
  legend,
  violations: {
    "never-backwards": [
      "The board went back to an older bulletin",
      "The sign went back to old news!",
    ],
  },
  lab,
  counterexamples,
});

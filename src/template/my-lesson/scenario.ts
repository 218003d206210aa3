/** A station, two boards, and bulletins that overtake each other. */
import { MILLISECOND } from "../../kernel/time.ts";
import { inCircle, lesson } from "../../protocols/lesson.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { neverBackwards } from "./promise.ts";
import { station } from "./protocol.ts";
import { legend, renderer } from "./view.ts";
import { rules } from "./en/rules.ts";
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
  layout: inCircle(NODES),
  legend,
  lab,
  counterexamples,
});

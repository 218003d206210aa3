/** Nodes that all watch each other by heartbeats. */
import { circleLayout, lesson, MILLISECOND, SECOND } from "#sdk";
import { alarms } from "../../protocols/failure-detection/alarms.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/failure-detection/text.ts";
import { presets } from "./text.ts";
import { forecast } from "../../protocols/failure-detection/forecast.ts";
import { lab } from "./lab.ts";
import {
  accuracy,
  completeness,
  mistakesEnd,
} from "../../protocols/failure-detection/invariants.ts";
import { member, MEMBER } from "../../protocols/failure-detection/machine.ts";
import { timeline } from "../../protocols/failure-detection/timeline.ts";
import { legend, renderer } from "../../protocols/failure-detection/view.ts";

/** Ten in a row: a hundred nodes would overlap in a circle. */
const inGrid = (ids: readonly string[]) =>
  Object.fromEntries(
    ids.map((id, i) => [id, { x: 0.05 + (i % 10) / 10, y: 0.05 + Math.floor(i / 10) / 10 }]),
  );

function cluster(size: number) {
  const ids = Array.from({ length: size }, (_, i) => `n${i + 1}`);
  return {
    nodes: ids.map((id) => ({ id, kind: MEMBER, behavior: member })),
    layout: size > 10 ? inGrid(ids) : circleLayout(ids, size > 3 ? { y: 0.5, rx: 0.42 } : {}),
  };
}

export const scenario = lesson({
  id: "failure-detection",
  ...cluster(3),
  variant: (choices) => cluster(Number(choices["nodes"])),
  links: () => ({ latency: { type: "uniform", low: 80 * MILLISECOND, high: 120 * MILLISECOND } }),
  parameters,
  lab,
  rules,
  monitors: [completeness, mistakesEnd, accuracy],
  metrics: [alarms, timeline, forecast],
  presets,
  renderers: { [MEMBER]: renderer },
  legend,
  pace: 1,
  recovery: 5 * SECOND,
  counterexamples,
});

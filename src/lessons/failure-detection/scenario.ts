/** Nodes that all watch each other by heartbeats. */
import { circleLayout, lesson, MILLISECOND, SECOND, numberOf } from "#sdk";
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

/** More nodes than this would overlap in a circle. */
const MAX_IN_CIRCLE = 20;

function inGrid(ids: readonly string[]) {
  const side = Math.ceil(Math.sqrt(ids.length));
  const at = (place: number) => (place + 0.5) / side;
  return Object.fromEntries(
    ids.map((id, i) => [id, { x: at(i % side), y: at(Math.floor(i / side)) }]),
  );
}

function cluster(size: number) {
  const ids = Array.from({ length: size }, (_, i) => `n${i + 1}`);
  return {
    nodes: ids.map((id) => ({ id, kind: MEMBER, behavior: member })),
    layout:
      size > MAX_IN_CIRCLE ? inGrid(ids) : circleLayout(ids, size > 3 ? { y: 0.5, rx: 0.42 } : {}),
  };
}

export const scenario = lesson({
  id: "failure-detection",
  ...cluster(3),
  variant: (choices) => cluster(numberOf(choices["nodes"])),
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

/** Adds a renderer and a layout to the simulator's test scenarios, so that tests can display them. */
import type { NodeId } from "../../sim/behavior.ts";
import type { NodeSpec } from "../../sim/scenario.ts";
import { chatterScenario, chosenScenario } from "../../sim/testing/chatter.ts";
import type { LessonScenario } from "../lesson-scenario.ts";
import type { NodeView, NodeRenderer } from "../view/view.ts";
import { bareLesson } from "./bare-lesson.ts";

const view: NodeView = { role: "talker", tone: "plain", shape: "circle", fields: [], cells: [] };
const renderer: NodeRenderer = {
  body: "server",
  room: {},
  view: () => view,
  down: () => ({ fields: [], cells: [] }),
  message: () => ({ glyph: "circle", tone: "plain", label: "Talk", fields: [] }),
  narrate: () => null,
};

/** Returns {@link chatterScenario} with a renderer. */
export function chatterLesson(count?: number, last?: NodeId): LessonScenario {
  return bareLesson({ ...chatterScenario(count, last), renderers: { talker: renderer } });
}

/** Adds a renderer to {@link chosenScenario} and lays out its nodes in a row. A parameter sets the number of nodes. */
export function chosenLesson(): LessonScenario {
  const scenario = chosenScenario();
  return bareLesson({
    ...scenario,
    renderers: { talker: renderer },
    layout: inRow(scenario.nodes),
    variant(choices, seed) {
      const variant = scenario.variant?.(choices, seed);
      return { ...variant, layout: inRow(variant?.nodes ?? scenario.nodes) };
    },
  });
}

function inRow(nodes: readonly NodeSpec[]): LessonScenario["layout"] {
  return Object.fromEntries(
    nodes.map(({ id }, i) => [id, { x: (i + 1) / (nodes.length + 1), y: 0.5 }]),
  );
}

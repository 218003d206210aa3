/** What most lessons share. A lesson says only what is its own. */
import type { Latency } from "../sim/conditions.ts";
import type { FaultModel, NodeSpec } from "../sim/scenario.ts";
import type { Position } from "./view/scenario-view.ts";
import type { LessonScenario } from "./lesson-scenario.ts";
import { MILLISECOND, SECOND } from "../sim/time.ts";

/** Crashes, cuts, lost, doubled and late messages, pauses, and clocks that are a little off; at most one node down. */
export const USUAL_FAULTS: FaultModel = {
  crash: true,
  cut: true,
  partition: true,
  pause: true,
  loss: 0.2,
  duplication: 0.2,
  drift: 0.05,
  down: 1,
};

type Own = "id" | "nodes" | "links" | "renderers" | "monitors" | "layout" | "legend";

/** A scenario from its own parts. Without `timers`, those that the nodes' statecharts name can be fired by hand, in each variant its own. */
export function lesson(own: Pick<LessonScenario, Own> & Partial<LessonScenario>): LessonScenario {
  const { variant, timers } = own;
  return {
    version: 1,
    parameters: [],
    rules: [],
    metrics: [],
    faults: USUAL_FAULTS,
    operations: [],
    keys: [],
    timers: own.timers ?? timersOf(own.nodes),
    presets: [],
    pace: 0.5,
    recovery: 20 * SECOND,
    ...own,
    ...(variant && !timers && { variant: withTimers(variant) }),
  };
}

/** Adds timer names to each variant that has its own nodes. */
function withTimers(
  variant: NonNullable<LessonScenario["variant"]>,
): NonNullable<LessonScenario["variant"]> {
  return (choices, seed) => {
    const given = variant(choices, seed);
    return given.nodes ? { timers: timersOf(given.nodes), ...given } : given;
  };
}

function timersOf(nodes: readonly NodeSpec[]): readonly string[] {
  const programs = new Set(nodes.map(({ behavior }) => behavior));
  const labels = [...programs].flatMap((program) =>
    (program.chart?.().transitions ?? []).flatMap(({ event }) =>
      event.startsWith("after ") ? [event.slice("after ".length)] : [],
    ),
  );
  return [...new Set(labels)];
}

/** An ellipse as SVG has it, in shares of the stage. `offset`: so many places after the top stands the first. */
type Ellipse = Readonly<Record<"x" | "y" | "rx" | "ry" | "offset", number>>;

/** Nodes in a circle, or an ellipse, clockwise from the top. Rounded, so that every engine draws the same. */
export function inCircle(
  ids: readonly string[],
  { x = 0.5, y = 0.46, rx = 0.34, ry = rx, offset = 0 }: Partial<Ellipse> = {},
): Readonly<Record<string, Position>> {
  const rounded = (share: number): number => Math.round(1_000 * share) / 1_000;
  return Object.fromEntries(
    ids.map((id, i): [string, Position] => {
      const angle = (2 * Math.PI * (i + offset)) / ids.length - Math.PI / 2;
      return [id, { x: rounded(x + rx * Math.cos(angle)), y: rounded(y + ry * Math.sin(angle)) }];
    }),
  );
}

/** Nodes that differ in nothing but their names. */
export function group(ids: readonly string[], spec: Omit<NodeSpec, "id">): NodeSpec[] {
  return ids.map((id) => ({ id, ...spec }));
}

/** A latency drawn evenly from `low` to `high`, in simulated ms. */
export function uniformMs(low: number, high: number): Latency {
  return { type: "uniform", low: low * MILLISECOND, high: high * MILLISECOND };
}

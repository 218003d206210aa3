/** The Sandbox as a scenario. It starts empty, and each edit returns the scenario of the changed design. */
import { LARGE_CLUSTER, lesson, type LessonScenario, type NodeId, type World } from "#sdk";
import { EditError } from "../sim/edit.ts";
import { NODE_KINDS } from "./components/index.ts";
import { EMPTY_DESIGN, type Design } from "./design/design.ts";
import { SANDBOX } from "./design/id.ts";
import { applyEdit, structuralChange } from "./design/edit.ts";
import { kindMeantBy } from "./mermaid/vocabulary.ts";
import { linkBetween, talksTo } from "./links.ts";
import { measurements } from "./measure/metric.ts";
import { runaway } from "./measure/runaway.ts";
import { statusOf, type Status } from "./measure/status.ts";
import { isMilestone } from "./milestones.ts";
import { nodesFor, type SandboxNode } from "./nodes.ts";
import { traceRequest } from "./tracing/trace-request.ts";

export interface SandboxScenario extends LessonScenario {
  readonly design: Design;
  readonly nodes: readonly SandboxNode[];
  edit(line: string, running: boolean): SandboxScenario;
  /** Summarizes a run. It's a method so that the worker needs the Sandbox's code only once a design is open. */
  status(world: World): Status;
  readonly traceRequest: typeof traceRequest;
}

export const BEHAVIORS = Object.fromEntries(
  Object.entries(NODE_KINDS).map(([kind, { behavior }]) => [kind, behavior]),
);

const BASE = lesson({
  id: SANDBOX,
  nodes: [],
  links: () => null,
  renderers: Object.fromEntries(
    Object.entries(NODE_KINDS).map(([kind, { renderer }]) => [kind, renderer]),
  ),
  monitors: [],
  metrics: [measurements],
  layout: {},
  legend: [],
  pace: 1,
  retention: {
    history: 4_000,
    checkpointSpacing: 32_768,
    checkpoints: 32,
    checkpointWords: 3_000_000,
    backlog: 10_000,
    isMilestone,
    runaway,
  },
});

function scenarioOf(design: Design, nodes: readonly SandboxNode[]): SandboxScenario {
  return {
    ...BASE,
    design,
    nodes,
    status: statusOf,
    traceRequest,
    groups: groupsOf(nodes),
    links: (from, to) => linkBetween(design, from, to),
    usesLink: (from, to) => talksTo(from, to) || talksTo(to, from),
    edit(line, running) {
      const next = applyEdit(design, line, kindMeantBy);
      const fixed = running ? structuralChange(design, next) : null;
      if (fixed !== null)
        throw new EditError(
          `${fixed} can’t change during a run; set it before the first “at” to start over with it`,
        );
      const nextNodes = line.startsWith("place ") ? nodes : nodesFor(next, nodes, BEHAVIORS);
      if (nextNodes.length > LARGE_CLUSTER)
        throw new EditError(
          `this run would have used more than ${LARGE_CLUSTER} nodes, counting removed ones; restart it to make room`,
        );
      return scenarioOf(next, nextNodes);
    },
  };
}

/** Lets scripts name a whole component or region. */
function groupsOf(nodes: readonly SandboxNode[]): ReadonlyMap<string, readonly NodeId[]> {
  const groups = new Map<string, NodeId[]>();
  for (const { id, config, region } of nodes)
    for (const name of config.removed
      ? []
      : [config.component, ...(region === null ? [] : [region])])
      groups.set(name, [...(groups.get(name) ?? []), id]);
  return groups;
}

export const scenario = scenarioOf(EMPTY_DESIGN, []);

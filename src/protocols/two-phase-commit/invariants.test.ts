/**
 * No rule violates AC4 or AC5 when it's off, so these tests trigger them with nodes that ignore a message: a
 * coordinator that misses a vote, and a participant that misses the decision.
 */
import { expect, test } from "vitest";
import { SECOND, type Behavior, type LessonScenario } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { commitCluster } from "./testing/cluster.ts";

function play(scenario: LessonScenario, lines: readonly string[]): Run {
  return new Run(
    scenario,
    parseScript([`scenario ${scenario.id}`, ...lines].join("\n"), scriptSchemaOf(scenario)),
  );
}

const BOOK = "at 1s client c1 book mon";

/** Wraps a behavior so that it ignores one type of message from one node. */
function deafTo(type: string, from: string, behavior: Behavior): Behavior {
  return {
    ...behavior,
    react: (state, event) =>
      event.type === type && event.from === from
        ? { state, effects: [] }
        : behavior.react(state, event),
  };
}

function withDeaf(id: string, type: string, from: string): LessonScenario {
  const cluster = commitCluster();
  return {
    ...cluster,
    nodes: cluster.nodes.map((node) =>
      node.id === id ? { ...node, behavior: deafTo(type, from, node.behavior) } : node,
    ),
  };
}

test("AC4 is violated by an abort after unanimous yes votes and no fault", () => {
  const deaf = withDeaf("tm", "Yes", "p3");
  expect(violatedInvariant(play(deaf, [BOOK]), 6 * SECOND)).toBe("ac4");
  // AC4 doesn't apply after a fault.
  const cut = ["at 0.5s cut tm-c2", BOOK];
  expect(violatedInvariant(play(deaf, cut), 6 * SECOND)).toBe(null);
});

test("AC5 is violated if a participant never decides in a healthy system", () => {
  expect(violatedInvariant(play(commitCluster(), [BOOK]), 20 * SECOND)).toBe(null);
  expect(violatedInvariant(play(withDeaf("p3", "Commit", "tm"), [BOOK]), 20 * SECOND)).toBe("ac5");
});

test("blocking while the coordinator is down doesn't violate AC5", () => {
  const run = play(commitCluster(), [BOOK, "at 1.025s crash tm", "at 30s restart tm"]);
  expect(violatedInvariant(run, 40 * SECOND)).toBe(null);
});

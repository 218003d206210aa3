import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";
import { peers } from "../../protocols/consensus-impossibility/scheduler.ts";

testLesson(scenario, {
  lasts: 8 * SECOND,
  settings: (seed) => ({
    nodes: seed % 10 === 0 ? "5-2" : seed % 10 === 5 ? "5-1" : "3-1",
    fallback: ["0", "1", "coin"][seed % 3]!,
    inputs: ["most-1", "most-0", "all-1", "most-1"][seed % 4]!,
    repeat: seed % 7 === 0 ? "on" : "off",
  }),
  recovered({ world }, seed) {
    for (const node of world.nodes) {
      const { step, instance } = peers.getContext(node)!;
      expect(step === "decided" || instance > 3, `seed ${seed}: ${node.spec.id} decides`).toBe(
        true,
      );
    }
  },
});

test("a node that is 24 instances behind isn't reported as violating validity", () => {
  const lines = "set scheduler prompt; latency n1>n3 30s; latency n2>n3 30s";
  const { results } = play(scenario, lines, 40).world;
  expect(results.map(({ verdict }) => verdict)).toEqual(["holds", "holds"]);
});

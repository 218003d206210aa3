import { expect } from "vitest";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  recovered(run, seed) {
    const leaders = run.world.nodes.filter((node) => node.stateName === "leader");
    expect(leaders, `seed ${seed}: leaders after recovery`).toHaveLength(1);
  },
});

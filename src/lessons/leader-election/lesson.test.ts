import { expect } from "vitest";
import { testLesson } from "../testing/lesson.ts";
import { groupsIn } from "../../protocols/leader-election/invariants.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  settings: (seed) => ({
    algorithm: seed % 2 === 0 ? "ring" : "bully",
    seats: ["mixed", "falling", "rising"][seed % 3]!,
  }),
  recovered({ world }, seed) {
    expect(groupsIn(world), `seed ${seed}: all are connected`).toMatchObject([{ fault: null }]);
    const leaders = world.nodes.filter(({ stateName }) => stateName === "leader");
    expect(
      leaders.map(({ spec }) => spec.id),
      `seed ${seed}`,
    ).toEqual(["n6"]);
  },
});

import { expect } from "vitest";
import { getContext } from "../../protocols/swim/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  // A short suspicion timeout causes many confirmations and rejoins.
  settings: (seed) => (seed % 10 === 0 ? { multiplier: "1" } : {}),
  recovered({ world }, seed) {
    const doubts = world.nodes.flatMap((node) =>
      Object.entries(getContext(node)!.members)
        .filter(([, { status }]) => status !== "alive")
        .map(([member, { status }]) => `${node.spec.id}: ${member} ${status}`),
    );
    expect(doubts, `seed ${seed}`).toEqual([]);
  },
});

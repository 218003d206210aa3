import { expect } from "vitest";
import { nodeSelectors, SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { MEMBER, type Member } from "../../protocols/causal-broadcast/machine.ts";
import { scenario } from "./scenario.ts";

const { all, getContext } = nodeSelectors<Member>(MEMBER);

testLesson(scenario, {
  lasts: 15 * SECOND,
  quietFrom: 15 * SECOND,
  settings: (seed) => ({
    members: seed % 4 === 0 ? "5" : "3",
    answers: ["anybody", "friend", "nobody"][seed % 3]!,
    thinking: seed % 5 === 0 ? "0" : "100",
  }),
  recovered({ world }, seed) {
    const members = all(world).map((node) => getContext(node)!);
    // Every member has delivered every message, and all queues and buffers are empty.
    for (const member of members)
      expect(member, `seed ${seed}`).toMatchObject({
        vector: members[0]!.vector,
        queue: [],
        unstable: [],
      });
  },
});

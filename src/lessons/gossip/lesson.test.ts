import { expect } from "vitest";
import { SECOND } from "#sdk";
import { isSame } from "../../protocols/epidemic/messages.ts";
import { newsOf } from "../../protocols/epidemic/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const MODES = ["push", "pull", "push", "push-pull", "push"] as const;
const STOP_RULES = ["feedback-counter", "feedback-coin", "blind-counter", "blind-coin"] as const;

testLesson(scenario, {
  lasts: 5 * SECOND,
  settings: (seed) => ({
    members: "20",
    mode: MODES[seed % MODES.length]!,
    losing: STOP_RULES[Math.floor(seed / 4) % STOP_RULES.length]!,
    k: String(1 + (seed % 3)),
  }),
  // A second update starts while the first is still spreading.
  interventions: (seed) => [
    { at: 2 * SECOND, what: { type: "fire", node: `n${2 + (seed % 19)}`, timer: "news" } },
  ],
  recovered({ world: { nodes } }, seed) {
    const news = newsOf(nodes[0]!.state);
    for (const { spec, status, state } of nodes) {
      expect(status, `seed ${seed}: ${spec.id}`).toBe("up");
      expect(
        isSame(newsOf(state), news),
        `seed ${seed}: ${spec.id} has the same update as n1`,
      ).toBe(true);
    }
  },
});

import { expect } from "vitest";
import { contextOf, drawAgain, pick, SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";
import type { Shop } from "../../protocols/microservices/shop.ts";

const lasts = 5 * SECOND;

testLesson(scenario, {
  lasts,
  settings: (seed) =>
    Object.fromEntries(
      scenario.parameters.map(({ id, values }, i) => [id, pick(drawAgain(seed, i), values).value]),
    ),
  interventions: () =>
    ["orders", "pages"].map((parameter) => ({
      at: lasts,
      what: { type: "set", parameter, value: "0" },
    })),
  recovered({ world }, seed) {
    expect(contextOf<Shop>(world.node("shop"))?.tasks, `seed ${seed}: threads`).toEqual([]);
  },
});

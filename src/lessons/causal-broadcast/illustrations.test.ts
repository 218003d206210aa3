import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("Ann’s entry holds both messages back", () => {
  const held = { state: "held", failing: ["ann"] };
  expect(figureOf(play(scenario, "3-two-conditions.txt", 1.75), "rule")).toMatchObject({
    facts: { checks: [held, held] },
  });
});

test("one arrival releases both held messages", () => {
  const delivered = { state: "delivered", failing: [] };
  expect(figureOf(play(scenario, "3-two-conditions.txt", 1.95), "rule")).toMatchObject({
    facts: { checks: [delivered, delivered] },
  });
});

test("Cat goes alone without the queue", () => {
  const days = ["Friday", "Friday", "Thursday"];
  expect(figureOf(play(scenario, "1-answer-first.txt", 1.95), "concerts")).toMatchObject({
    facts: { phones: days.map((day) => ({ ticket: { day } })) },
  });
});

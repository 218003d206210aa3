import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("Ann’s entry holds both messages back", () => {
  const held = { state: "held", failing: ["ann"] };
  expect(figureOf(play(scenario, "3-two-conditions.txt", 1.75), "rule")).toMatchObject({
    facts: { checks: [held, held] },
  });
});

test("a held message keeps its lost cause in the picture", () => {
  expect(figureOf(play(scenario, "5-lost.txt", 1.55), "phones")).toMatchObject({
    facts: { phones: [{ lost: [] }, { lost: [] }, { lost: [{ text: "Friday?" }] }] },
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

test("the lab’s picture counts the held messages that it has no room for", () => {
  const questions = [1, 1.1, 1.2].map((second) => `at ${second}s fire ann nextQuestion`).join("; ");
  const script = `set workload off; set answers nobody; latency all 100ms; cut ann>cat; at 0.5s fire ann nextQuestion; at 0.9s heal; ${questions}`;
  expect(figureOf(play(scenario, script, 1.5), "lab-phones")).toMatchObject({
    facts: { phones: [{ chat: [{}, {}, {}] }, {}, { held: [{}, {}], queued: 3 }] },
  });
});

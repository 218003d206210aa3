import { expect, test } from "vitest";
import type { LessonScene, Question } from "../../sdk/teaching/scenes.ts";
import { spreadAnswers } from "./spread-answers.ts";

const question: Question = {
  type: "question",
  ask: "Where is the show?",
  text: "",
  answers: ["Oslo", "Rome", "Lima"].map((text, i) => ({ text, right: i === 0, reply: "" })),
};

test("one position isn't correct all through a lesson", () => {
  const scene: Pick<LessonScene, "parts"> = { parts: [question] };
  const positions = spreadAnswers(Array.from({ length: 8 }, () => scene as LessonScene)).map(
    ({ parts }) =>
      (parts[0] as Question).answers.findIndex(({ text, right }) => right && text === "Oslo"),
  );
  expect(positions).toEqual([0, 0, 0, 1, 2, 0, 1, 2]);
});

test("questions that the child's story skips don't count", () => {
  const skipped: Question = { ...question, skipped: true };
  const scene: Pick<LessonScene, "parts"> = { parts: [skipped, skipped, skipped, question] };
  expect(spreadAnswers([scene as LessonScene])).toEqual([scene]);
});

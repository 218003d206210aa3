import { expect, test } from "vitest";
import type { SceneLesson } from "../../lessons/catalog/lesson-scenes.ts";
import { formatPosition, positionOf } from "./scene-positions.ts";

const scene = (...parts: readonly ("beat" | "question")[]) => ({
  parts: parts.map((is) => ({ type: is })),
});
const lesson = {
  scenes: [scene("beat", "question", "beat"), scene("beat", "beat", "question", "question")],
} as unknown as SceneLesson;

test("every beat and question has a position that round-trips", () => {
  const places = lesson.scenes.flatMap(({ parts }, at) =>
    parts.map((_, part) => ({ scene: at, part })),
  );
  const texts = places.map((route) => formatPosition(lesson, route));
  expect(texts).toEqual(["1.1", "1.1q", "1.2", "2.1", "2.2", "2.2q", "2.2qq"]);
  expect(texts.map((text) => positionOf(lesson, text!))).toEqual(places);
});

test("a bare scene number means the scene's start, and an unknown scene is null", () => {
  expect(positionOf(lesson, "2")).toEqual({ scene: 1, part: 0 });
  expect(positionOf(lesson, "7.1")).toBeNull();
  expect(positionOf(lesson, "")).toBeNull();
  expect(formatPosition(lesson, { scene: 2, part: 0 })).toBe("end");
});

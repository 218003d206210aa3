import { expect, test } from "vitest";
import type { Done } from "./progress.ts";
import { predictionId, starsOf } from "./stars.ts";

test("a question keeps its star after a step is added before it", () => {
  const done = [
    { lesson: "cap", what: "prediction", id: predictionId({ scene: 0, part: 1 }) },
  ] as Done[];
  const steps = ["beat", "question", "beat", "question"] as const;
  for (const types of [steps, ["beat", ...steps]] as const) {
    const scene = { turn: null, parts: types.map((type) => ({ type })) };
    const lesson = { scenes: [scene, scene] };
    expect(starsOf("cap", lesson, done).map(({ earned }) => earned)).toEqual([
      true,
      false,
      false,
      false,
    ]);
  }
});

test("a star that is now halfway between two questions goes to the later one", () => {
  const id = predictionId({ scene: 0, part: 1 });
  const types = ["question", "beat", "question"] as const;
  const lesson = { scenes: [{ turn: null, parts: types.map((type) => ({ type })) }] };
  const stars = starsOf("cap", lesson, [{ lesson: "cap", what: "prediction", id }]);
  expect(stars.map(({ earned }) => earned)).toEqual([false, true]);
});

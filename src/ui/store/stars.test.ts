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

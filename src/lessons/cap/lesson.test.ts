import { expect, test } from "vitest";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  settings: (seed) => ({ mode: seed % 3 === 0 ? "CA" : "CP" }),
  recovered(run, seed) {
    const late = run.events(run.trace.last - 400, run.trace.last);
    for (const client of run.script.parameters["mode"] === "CP" ? ["c1", "c2"] : [])
      expect(
        late.some(
          ({ type, node, data }) => type === "return" && node === client && data.outcome === "ok",
        ),
        `seed ${seed}: ${client} is served after recovery`,
      ).toBe(true);
  },
});

test("the AP and CA modes each have a counterexample", () => {
  expect(scenario.counterexamples?.map(({ off }) => off)).toEqual(
    expect.arrayContaining(["mode AP", "mode CA"]),
  );
});

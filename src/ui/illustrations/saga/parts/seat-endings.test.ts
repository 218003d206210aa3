import { expect, test } from "vitest";
import { ANSWERS, endingOf } from "./seat-endings.ts";

test("only a retry works for both endings of Alice’s trip", () => {
  const worksIf = (aliceGoes: boolean) =>
    ANSWERS.filter((answer) => endingOf(answer, aliceGoes).isFair);
  expect(worksIf(true)).toEqual(["Sold out", "Ask again"]);
  expect(worksIf(false)).toEqual(["Ask again", "It’s yours"]);
});

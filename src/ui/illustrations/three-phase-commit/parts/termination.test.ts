import { expect, test } from "vitest";
import { ruleFor, statesAfterSending } from "./termination.ts";

const MOMENTS = [0, 1, 2, 3, 4, 5].map(statesAfterSending);

test("the backup aborts only if no pre-commit got out", () => {
  expect(MOMENTS.map(ruleFor)).toEqual([2, 1, 1, 1, 0, 0]);
});

test("the first pre-commit goes to the bakery, as it does in the scene’s run", () => {
  expect(MOMENTS[1]).toEqual(["uncertain", "committable", "uncertain"]);
});

test("no shop commits while another is uncertain", () => {
  expect(MOMENTS.filter((one) => one.includes("committed") && one.includes("uncertain"))).toEqual(
    [],
  );
});

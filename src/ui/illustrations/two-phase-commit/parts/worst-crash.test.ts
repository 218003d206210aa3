import { expect, test } from "vitest";
import { worstCrash } from "./worst-crash.ts";

test("a single copy is lost with the coordinator", () => {
  expect(worstCrash(1, 2)).toEqual({ victim: 0, isEarly: false, ending: "split" });
});

test("two copies survive every crash", () => {
  expect(worstCrash(2, 2).ending).toBe("committed");
});

test("waiting for three copies lets a crashed standby block everyone", () => {
  expect(worstCrash(3, 2)).toEqual({ victim: 2, isEarly: true, ending: "write-blocked" });
});

test("a standby that reads only its own log can miss the second copy", () => {
  expect(worstCrash(2, 1)).toEqual({ victim: 0, isEarly: false, ending: "split" });
});

test("a standby that reads every log waits for the crashed coordinator", () => {
  expect(worstCrash(2, 3)).toEqual({ victim: 0, isEarly: false, ending: "read-blocked" });
});

test("only two majorities survive every crash", () => {
  const pairs = [1, 2, 3].flatMap((copies) => [1, 2, 3].map((reads) => [copies, reads] as const));
  expect(pairs.filter((pair) => worstCrash(...pair).ending === "committed")).toEqual([[2, 2]]);
});

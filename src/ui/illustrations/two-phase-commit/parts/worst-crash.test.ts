import { expect, test } from "vitest";
import { worstCrash } from "./worst-crash.ts";

test("a single copy is lost with the coordinator", () => {
  expect(worstCrash(1)).toEqual({ victim: 0, isEarly: false, ending: "split" });
});

test("two copies survive every crash", () => {
  expect(worstCrash(2).ending).toBe("committed");
});

test("waiting for three copies lets a crashed standby block everyone", () => {
  expect(worstCrash(3)).toEqual({ victim: 2, isEarly: true, ending: "blocked" });
});

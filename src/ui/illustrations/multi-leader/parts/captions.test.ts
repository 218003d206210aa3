import { expect, test } from "vitest";
import type { Flight, Ocean } from "../../../../protocols/multi-leader/illustrations.ts";
import { formatStamp } from "./Card.tsx";
import { meetingPlace } from "./Photos.tsx";

const oceanOf = (places: readonly string[], fate: Flight["fate"]): Ocean => ({
  rule: "vectors",
  delay: 0,
  flights: { c1: { value: "Oslo", fate, wait: 0 } },
  sites: places.map((value, i) => ({
    id: `n${i + 1}`,
    got: [],
    row: [{ value, by: "n1", vector: [1, 0], at: 0 }],
  })),
});

test("the travelers meet only if the leaders agree and no write was lost", () => {
  expect(meetingPlace(oceanOf(["Paris", "Paris"], "replaced"))).toBe("Paris");
  expect(meetingPlace(oceanOf(["Rome", "Rome"], "lost"))).toBeUndefined();
  expect(meetingPlace(oceanOf(["Rome", "Oslo"], "kept"))).toBeUndefined();
});

test("a timestamp shows hundredths of a second only if it has any", () => {
  const stamps = [1_000_000, 1_100_000, 1_150_000].map((at) => formatStamp(at, false));
  expect(stamps).toEqual(["1.0 s", "1.1 s", "1.15 s"]);
});

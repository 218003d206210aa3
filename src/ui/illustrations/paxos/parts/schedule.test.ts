import { expect, test } from "vitest";
import { scheduleOf } from "./schedule.ts";

test("Alice keeps ballot 1 if she goes first, and Bob adopts fig only under the rule", () => {
  expect(scheduleOf([0, 3, 1], 400_000)).toMatchObject([
    { prepare: 1_000_000, ballot: 1, fruit: "fig" },
    { prepare: 1_600_000, ballot: 2, fruit: "fig" },
  ]);
  expect(scheduleOf([0, 3, 0], 400_000)[1]).toMatchObject({ fruit: "kiwi" });
});

test("Alice retries with ballot 3 if Bob goes first, and she finds kiwi only after his accept", () => {
  expect(scheduleOf([2, 0, 1], 400_000)[0]).toMatchObject({
    prepare: 1_500_000,
    ballot: 3,
    fruit: "kiwi",
  });
  expect(scheduleOf([1, 0, 1], 400_000)[0]).toMatchObject({
    prepare: 1_350_000,
    ballot: 3,
    fruit: "fig",
  });
});

test("a head start that is enough on fast disks is too short on slow ones", () => {
  expect(scheduleOf([2, 0, 1], 700_000)[0]).toMatchObject({ fruit: "fig" });
  expect(scheduleOf([3, 0, 1], 700_000)[0]).toMatchObject({ fruit: "kiwi" });
});

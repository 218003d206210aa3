/** Tests what the pictures show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = (run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration).facts;

test.each([
  ["4-blocked", ["started"]],
  ["4-logged-commit", ["started", "commit"]],
])("in %s, the shops look the same, and the coordinator’s log is %j", (run, log) => {
  const shop = { state: "in doubt", lock: "Monday", record: "voted yes" };
  expect(factsAt(run, 2.3, "worlds")).toMatchObject({
    log,
    isDown: true,
    shops: [shop, shop, shop],
  });
});

test.each([
  ["6-time-out", true],
  ["6-wait", false],
])("in %s, whether the cake and the band are missing is %s", (run, isMissing) => {
  expect(factsAt(run, 4.2, "street")).toMatchObject({
    shops: [{ state: "committed" }, { isMissing }, { isMissing }],
  });
});

test("after a quick restart, each lock was held for 0.45 seconds", () => {
  const lock = { kind: "lock", from: 1_200_000, to: 1_650_000 };
  expect(factsAt("7-quick-restart", 3, "lock-times")).toMatchObject({
    periods: [lock, lock, lock, { kind: "down", node: "tm" }],
    decision: { text: "abort" },
  });
});

/** Tests the facts behind the pictures at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["2-fallback", 2.5, "store", { recent: [{ result: "fallback" }] }],
  ["3-cascade", 30.65, "store", { orders: 89, failedOrders: 56 }],
  ["5-oldest-first", 220, "line", { length: 269, gone: 143 }],
  ["6-newest-first", 220, "line", { length: 269, newestFirst: true }],
])("%s at %d s: the picture “%s” has the right facts", (run, time, id, facts) => {
  expect(figureOf(play(scenario, `${run}.txt`, time), id)).toMatchObject({ facts });
});

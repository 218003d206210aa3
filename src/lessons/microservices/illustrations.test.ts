/** Tests the facts behind the pictures at the lesson's decisive moments. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Line, Store } from "../../protocols/microservices/pictures.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["9-you-are-the-shop", 7.52, "store", { lateCharges: 4 }],
  ["8-bus", 100, "downtime", { pay: 1, bus: 0.9, both: 0.9 }],
  ["8-bus", 10_000, "hours", { bus: 0.999 }],
  ["8-bus", 5, "roads", { recent: [{ result: "served" }, { result: "failed" }] }],
  ["2-fallback", 2.5, "store", { recent: [{ serial: 1, result: "fallback" }] }],
  ["3-cascade", 30.65, "store", { orders: 89, failedOrders: 56 }],
  ["5-oldest-first", 220, "line", { length: 269, gone: 143, lately: { served: 0 } }],
  ["6-newest-first", 220, "line", { length: 269, newestFirst: true, rates: [11, 10] }],
])("%s at %d s: the picture “%s” has the right facts", (run, time, id, facts) => {
  expect(figureOf(play(scenario, `${run}.txt`, time), id)).toMatchObject({ facts });
});

test("the pool picture remembers 30 requests", () => {
  const run = play(scenario, "3-cascade.txt", 30.65);
  expect(figureOf(run, "pool")).toHaveProperty("facts.recent.length", 30);
});

test("the lab’s picture forgets failures once orders succeed again", () => {
  const run = play(scenario, "set timeout 1s; at 1s crash stock; at 5s restart stock", 15);
  expect(figureOf(run, "store-now")).toHaveProperty("facts.failedOrders", 0);
});

test.each(["set threads unlimited", "set wiring bus"])(
  "the lab has no picture after “%s”",
  (line) => {
    expect(figureOf(play(scenario, line, 1), "store-now")).toBeNull();
  },
);

test("a thread’s timeout starts over with its second call", () => {
  const { facts } = figureOf(
    play(scenario, "1-one-order.txt", 1.35),
    "store",
  ) as Illustration<Store>;
  expect(facts.threads[0]).toMatchObject({ service: "pay", message: 3 });
  expect(facts.threads[0]!.began).toBeGreaterThan(1_200_000);
});

test("the order at the front of the line is the next one at the counter", () => {
  const [before, after] = [29.52, 29.53].map(
    (time) => (figureOf(play(scenario, "7-start.txt", time), "line") as Illustration<Line>).facts,
  );
  expect([after!.serving, ...after!.numbers!]).toEqual(before!.numbers);
});

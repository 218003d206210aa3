import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a fast wall clock sends Bob’s newer price to the trash", () => {
  expect(figureOf(play(scenario, "1-one-fast-clock.txt", 2), "street")).toMatchObject({
    facts: { shops: [{}, { price: { value: "$5" }, discarded: { value: "$800", lostBy: "c2" } }] },
  });
});

test("with hybrid clocks, only the typo is discarded", () => {
  expect(figureOf(play(scenario, "3-go-on-from-there.txt", 2), "street")).toMatchObject({
    facts: { shops: [{}, { price: { stamp: "4.1 s #7" }, discarded: { lostBy: null } }] },
  });
});

test("receiving and acknowledging each advance the counter", () => {
  expect(figureOf(play(scenario, "3-go-on-from-there.txt", 1.25), "counter")).toMatchObject({
    facts: {
      ticks: [
        { label: "from n1", count: 2 },
        { label: "to n1", count: 3 },
      ],
    },
  });
});

test("the wall clock takes over once it passes the remembered time", () => {
  expect(figureOf(play(scenario, "4-catching-up.txt", 6.25), "times")).toMatchObject({
    facts: { choice: { times: [{ isLatest: true }, { isLatest: false }, { isLatest: false }] } },
  });
});

import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/microservices/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Store } from "../../../../protocols/microservices/pictures.ts";
import { outlookOf, STUCK } from "./outlook.ts";

const threads = [{ service: "recs", began: 0, message: null }] as const;
const store = {
  threads,
  isScored: false,
  orders: 0,
  failedOrders: 0,
  paidOrders: 0,
  failedPages: 0,
};

test("an old success doesn’t hide a stuck request of the same kind", () => {
  const recent = [
    { serial: 1, isOrder: false, result: "served" },
    { serial: 2, isOrder: true, result: "served" },
  ] as const;
  expect(outlookOf({ ...store, recent }, false, STUCK)).toBe("served");
  expect(outlookOf({ ...store, recent }, false, 2 * STUCK)).toBe("waiting");
  expect(outlookOf({ ...store, recent }, true, 2 * STUCK)).toBe("served");
});

test("a failure shows even while other requests are stuck", () => {
  const recent = [{ serial: 1, isOrder: false, result: "failed" }] as const;
  expect(outlookOf({ ...store, recent }, false, 2 * STUCK)).toBe("failed");
  expect(outlookOf({ ...store, recent }, true, 2 * STUCK)).toBeNull();
});

test("a rush shows its most common result", () => {
  const recent = (["failed", "failed", "served"] as const).map((result, serial) => ({
    serial,
    isOrder: true,
    result,
  }));
  expect(outlookOf({ ...store, recent, isScored: true }, true, 0)).toBe("failed");
});

test("a rush in which most orders failed doesn’t end on a success", () => {
  const recent = [{ serial: 9, isOrder: true, result: "served" }] as const;
  const rush = { ...store, recent, isScored: true, failedOrders: 6, paidOrders: 3 };
  expect(outlookOf(rush, true, 0)).toBe("failed");
});

const FLASH_SALE = [
  "seed 4; set orders 0; set pages 0; rule newest-first off; latency all 10ms",
  "set bulkhead-size 3; set timeout 2s; at 1s set orders 30; at 1s set pages 8",
].join("; ");

test.each([
  ["set limit 2", "served"],
  ["rule shed-load off", "failed"],
])("with “%s,” the flash sale’s cards show what happens to most requests", (plan, pages) => {
  const run = play(scenario, `${plan}; ${FLASH_SALE}`, 0);
  for (let time = 6e6; time <= 16e6; time += 5e5) {
    run.seek(time);
    const { facts } = figureOf(run, "store-score") as Illustration<Store>;
    expect([outlookOf(facts, true, time), outlookOf(facts, false, time)]).toEqual([
      "failed",
      pages,
    ]);
  }
});

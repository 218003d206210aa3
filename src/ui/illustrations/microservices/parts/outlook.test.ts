import { expect, test } from "vitest";
import { outlookOf, STUCK } from "./outlook.ts";

const threads = [{ service: "recs", began: 0, message: null }] as const;
const store = { threads, isScored: false, failedOrders: 0, paidOrders: 0 };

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

import { expect, test } from "vitest";
import { hasOvertaken, moodOf, type Purchase } from "./customers.ts";

const orderWith = (coupons: number): Purchase => ({
  key: "Ann",
  coupons,
  isSkipped: false,
  placed: 0,
  served: null,
});

test("a duplicate coupon still shows on the face of a customer with later orders", () => {
  expect(moodOf([orderWith(2), orderWith(0)], false)).toBe("waiting");
  expect(moodOf([orderWith(2), orderWith(1)], false)).toBe("waiting");
  expect(moodOf([orderWith(1), orderWith(1)], false)).toBe("happy");
});

test("the last order overtakes only while an earlier one is waiting", () => {
  const last = orderWith(1);
  expect(hasOvertaken(last, [orderWith(0), last])).toBe(true);
  expect(hasOvertaken(last, [orderWith(1), last])).toBe(false);
  expect(hasOvertaken(last, [last, orderWith(0)])).toBe(false);
});

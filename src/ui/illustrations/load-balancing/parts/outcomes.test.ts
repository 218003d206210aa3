import { expect, test } from "vitest";
import { comparedCount, servedBy, strandedAt } from "./outcomes.ts";

test("the credit goes to the server that responded, not to the one that was picked last", () => {
  const messages = [
    { from: "s1", to: "lb", label: "For Gus", fate: "arrived" },
    { from: "lb", to: "s2", label: "From Priya", fate: "arrived" },
    { from: "s3", to: "lb", label: "For Hana", fate: "lost" },
  ] as const;
  expect(servedBy("s1", messages)).toBe("Gus");
  expect(servedBy("s1", messages.slice(1))).toBeUndefined();
  expect(servedBy("s2", messages)).toBeUndefined();
  expect(servedBy("s3", messages)).toBeUndefined();
});

test("a customer is stranded only until the balancer resends the lost request", () => {
  const messages = [{ from: "lb", to: "s2", label: "From Hana", fate: "lost" }] as const;
  expect(strandedAt({ id: "s2", open: ["Hana"] }, messages)).toBe("Hana");
  expect(strandedAt({ id: "s2", open: [] }, messages)).toBeUndefined();
  expect(strandedAt({ id: "s3", open: ["Hana"] }, messages)).toBeUndefined();
});

test("the server that wasn’t picked keeps its compared count until the customer arrives", () => {
  const other = { count: 1, seen: 2 };
  const request = { from: "lb", to: "s3", label: "From Hana" };
  expect(comparedCount(other, "s3", [{ ...request, fate: "flying" }])).toBe(2);
  expect(comparedCount(other, "s3", [{ ...request, fate: "arrived" }])).toBe(1);
});

import { expect, test } from "vitest";
import { cardinalityOf, LABELS, seriesOf, verdictOn } from "./series.ts";

const pick = (...names: string[]) => LABELS.filter(({ name }) => names.includes(name));

test("each label multiplies the number of series", () => {
  const labels = pick("Region", "Payment", "Device");
  expect(cardinalityOf(labels)).toBe(36);
  expect(seriesOf(labels)).toHaveLength(36);
});

test("an unrelated label spikes in every series", () => {
  expect(seriesOf(pick("Payment")).every(({ hasSpike }) => hasSpike)).toBe(true);
  expect(verdictOn(pick("Payment"))).toBe("useless");
});

test("only region and device find the bug within the limit", () => {
  const choices = Array.from({ length: 2 ** LABELS.length }, (_, bits) =>
    LABELS.filter((_label, i) => bits & (1 << i)),
  );
  const winner = pick("Region", "Device");
  expect(choices.filter((labels) => verdictOn(labels) === "found")).toEqual([winner]);
  expect(seriesOf(winner).filter(({ hasSpike }) => hasSpike)).toEqual([
    { names: ["Asia", "phone"], hasSpike: true },
  ]);
});

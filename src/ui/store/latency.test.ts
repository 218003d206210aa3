import { expect, test } from "vitest";
import { formatScriptLatency } from "./latency.ts";

test("formats a latency in script syntax", () => {
  for (const [text, middle, jitter] of [
    ["80ms", 80_000, 0],
    ["20ms..40ms", 30_000, 10_000],
    ["1500us..2500us", 2_000, 500],
    // A range never starts below zero.
    ["0ms..40ms", 10_000, 30_000],
  ] as const)
    expect(formatScriptLatency({ middle, jitter, tail: false })).toBe(text);
  expect(formatScriptLatency({ middle: 20_000, jitter: 10_000, tail: true })).toBe("20ms+10ms");
});

/** Compares sampling with its formulas. If n services each sample at rate k, kⁿ of the traces are complete, and 1 − (1 − k)ⁿ have a span. */
import { expect, test } from "vitest";
import { drawAt, SECOND, streamOf } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { sampling } from "../../protocols/observability/metrics.ts";
import { scenario } from "./scenario.ts";
import { SERVICES } from "../../protocols/observability/shop.ts";
import { childOf, WHOLE, type TraceContext } from "../../protocols/observability/telemetry.ts";

const TRACES = 50_000;
const settingsOf = (rate: string, follows: boolean) => ({
  parameters: { sampling: rate, fault: "none" },
  rules: { [WHOLE]: follows },
});

const CASES = [
  { rate: "1%", follows: false, kept: "some", computed: 0.04901, tolerance: 0.0039 },
  { rate: "50%", follows: false, kept: "whole", computed: 0.03125, tolerance: 0.0032 },
  { rate: "1%", follows: true, kept: "whole", computed: 0.01, tolerance: 0.0018 },
] as const;

function played(rate: string, follows: boolean, seconds: number) {
  const run = new Run(scenario, { ...emptyScript(scenario.id, 1), ...settingsOf(rate, follows) });
  run.seek(seconds * SECOND);
  const counts = run.world.metrics[scenario.metrics.indexOf(sampling)] as ReturnType<
    typeof sampling.start
  >;
  return { ...counts, figure: sampling.figure!(counts, run.world) };
}

// Simulating this many orders would take too long, so the test calls the sampler directly.
test.each(CASES)(
  "the sampler at $rate keeps $kept: $computed",
  ({ rate, follows, kept, computed, tolerance }) => {
    const settings = settingsOf(rate, follows);
    const streams = SERVICES.map((id) => streamOf(1, id));
    let count = 0;
    for (let order = 0; order < TRACES; order++) {
      const spans: TraceContext[] = [];
      for (const stream of streams)
        spans.push(childOf(spans.at(-1) ?? null, settings, drawAt(stream, order, 0)));
      if (spans[kept === "some" ? "some" : "every"](({ sampled }) => sampled)) count++;
    }
    console.log(`${rate}, ${kept}: ${count / TRACES} measured, ${computed} computed`);
    expect(Math.abs(count / TRACES - computed)).toBeLessThan(tolerance);
  },
);

// The claims in scene 8's runs cover the rate of 1%.
test("in the running shop, independent sampling at 50% leaves one trace in 32 complete", () => {
  const { orders, whole } = played("50%", false, 120);
  expect(Math.abs(whole - orders / 32)).toBeLessThan(2.5 * Math.sqrt(orders / 32));
});

test("independent sampling at 1% leaves one trace in ten billion complete", () => {
  expect(played("1%", false, 5).figure).toMatchObject({
    rows: [{}, { cells: [{ text: "0 = 0%" }, { text: "0.00000001%" }] }],
  });
});

/**
 * Compares simulated attacks over many seeds with the exact probabilities. As in Rosenfeld's model, blocks travel
 * almost instantly and the attacker rarely gives up. The tolerance is four standard errors.
 */
import { expect, test } from "vitest";
import { SECOND, type MetricValue } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { boundedDeficitProbability, whitepaperProbability } from "./probabilities.ts";
import { networkOf } from "./testing/network.ts";
import vectors from "./odds.fixture.json";

const SEEDS = Number(process.env["NETSPLIT_SEEDS"] ?? 40);
const LENGTH = 200 * SECOND;

/** Counts all attacks and the successful ones, across all seeds. */
function attacks(
  share: string,
  confirmations: string,
  maxDeficit: number,
  off: Readonly<Record<string, boolean>> = {},
): { readonly all: number; readonly won: number } {
  const scenario = networkOf(1, 1, maxDeficit);
  let all = 0;
  let won = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const run = new Run(scenario, {
      ...emptyScript(scenario.id, seed),
      parameters: { share, confirmations },
      rules: off,
    });
    run.seek(LENGTH);
    const metric = scenario.metrics[1]!;
    const metricValues: readonly MetricValue[] = metric.read(run.world.metrics[1], run.world);
    const value = (id: string): number =>
      metricValues.find((reading) => reading.id === id)?.value ?? 0;
    const count = value("attacks");
    all += count;
    won += Math.round((value("won") * count) / 100);
  }
  return { all, won };
}

function expectProbability(
  measured: { readonly all: number; readonly won: number },
  probability: number,
): void {
  const { all, won } = measured;
  const error = Math.sqrt((probability * (1 - probability)) / all);
  expect(
    Math.abs(won / all - probability),
    `${won} of ${all}, ${probability} expected`,
  ).toBeLessThan(4 * error);
}

/** Returns Rosenfeld's odds for q = 0.1 and `z` confirmations. */
function published(z: number): number {
  const probabilities: Readonly<Record<number, number>> = vectors["rosenfeld_exact_q0.1"];
  return probabilities[z]!;
}

test.each([1, 2, 3])("q = 0.1, z = %d matches Rosenfeld", (z) => {
  const measured = attacks("10%", String(z), 10);
  console.info(
    `q = 0.1, z = ${z}: ${measured.won} of ${measured.all} attacks won, ${(measured.won / measured.all).toFixed(4)}; Rosenfeld ${published(z)}, whitepaper ${whitepaperProbability(0.1, z).toFixed(4)}`,
  );
  expectProbability(measured, published(z));
});

test("q = 0.3, z = 2, giving up three blocks behind, matches the bounded random walk", () => {
  const measured = attacks("30%", "2", 3);
  console.info(
    `q = 0.3, z = 2, giving up: ${measured.won} of ${measured.all}, ${(measured.won / measured.all).toFixed(4)}; exact ${boundedDeficitProbability(0.3, 2, 3).toFixed(4)}`,
  );
  expectProbability(measured, boundedDeficitProbability(0.3, 2, 3));
});

test("without confirmations every attack wins: the block is ready before the payment is made", () => {
  const { all, won } = attacks("10%", "1", 10, { confirmations: false });
  expect(all).toBeGreaterThan(SEEDS);
  expect(won).toBe(all);
});

/**
 * Compares simulated rumors with published results. For the simple epidemic, the differences between each round's
 * actual and expected counts must sum to within four standard deviations (they form a martingale with at most
 * binomial variance). Mean times and residues must be within four standard errors, plus the papers' rounding.
 */
import { describe, expect, test } from "vitest";
import { SECOND, type LessonScenario } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { spreading } from "./metrics.ts";
import {
  DEMERS_PUSH,
  modelCurve,
  residueOf,
  roundsToAll,
  serfShare,
  susceptibleAfter,
} from "./published.ts";
import type { Mode } from "./state.ts";
import { gossipCluster } from "./testing/cluster.ts";
import serf from "./serf.fixture.json";

describe("formulas", () => {
  test("Serf’s convergence simulator", () => {
    /** The rounds for which the fixture lists the informed fraction. */
    const ROUNDS = [0, 1, 2, 3, 5, 8, 10];
    for (const [name, { conv, rounds_to_99_99 }] of Object.entries(serf.cases)) {
      const [n, fanOut, loss] = [...name.matchAll(/=([\d.]+)/g)].map(([, number]) =>
        Number(number),
      ) as [number, number, number];
      const setting = { n, fanOut, loss };
      conv.forEach((share, i) =>
        expect(serfShare(setting, ROUNDS[i]!), `${name}, ${ROUNDS[i]}`).toBeCloseTo(share, 4),
      );
      expect(serfShare(setting, rounds_to_99_99)).toBeGreaterThanOrEqual(0.9999);
      expect(serfShare(setting, rounds_to_99_99 - 1)).toBeLessThan(0.9999);
    }
  });

  test("for large n, a round leaves s·e^(s−1) with push and s² with pull", () => {
    const setting = { n: 1e7, fanOut: 1, loss: 0 };
    for (const s of [0.9, 0.5, 0.1]) {
      const known = setting.n * (1 - s);
      const after = (mode: Mode) => susceptibleAfter({ ...setting, mode }, s, known);
      expect(after("push")).toBeCloseTo(s * Math.exp(s - 1), 5);
      expect(after("pull")).toBeCloseTo(s * s, 5);
      expect(after("push-pull")).toBeCloseTo(s * s * Math.exp(s - 1), 5);
    }
  });

  test("the residue is 20% for k = 1 and 6% for k = 2, as in the paper", () => {
    expect(residueOf("feedback-coin", 1)).toBeCloseTo(0.2, 2);
    expect(residueOf("feedback-coin", 2)).toBeCloseTo(0.06, 2);
    expect(residueOf("blind-counter", 1)).toBe(1);
    // Under every stopping rule, s = e^(−m).
    for (const rows of Object.values(DEMERS_PUSH))
      for (const { residue, traffic } of rows)
        expect(Math.exp(-traffic) / residue).toBeCloseTo(1, 0);
  });

  test("the expected curve doubles at first, and reaches every member", () => {
    const curve = modelCurve({ n: 1_000, mode: "push", fanOut: 1, loss: 0 }, 30);
    expect(curve[5]).toBeCloseTo(0.0314, 4);
    expect(curve[30]).toBeGreaterThan(0.9999);
  });
});

type SpreadState = ReturnType<typeof spreading.start>;

function runSpread(
  scenario: LessonScenario,
  seed: number,
  parameters: Readonly<Record<string, string>>,
  loss = 0,
): SpreadState {
  const run = new Run(
    { ...scenario, monitors: [] },
    {
      ...emptyScript(scenario.id, seed),
      parameters,
      rules: { "anti-entropy": false },
      steps: loss === 0 ? [] : [{ at: 0, what: { type: "loss", link: null, share: loss } }],
    },
  );
  const spread = () => run.world.metrics[0] as SpreadState;
  while (run.time < 40 * SECOND && spread().rounds === null && spread().died === null)
    run.advance(run.time + SECOND);
  return spread();
}

function pooled(figures: readonly number[]): { readonly mean: number; readonly error: number } {
  const mean = figures.reduce((a, b) => a + b, 0) / figures.length;
  const squares = figures.reduce((sum, figure) => sum + (figure - mean) ** 2, 0);
  return { mean, error: Math.sqrt(squares / (figures.length - 1) / figures.length) };
}

describe.each<[Mode, number, number]>([
  ["push", 1, 0],
  ["push", 3, 0.3],
  ["pull", 1, 0],
  ["pull", 2, 0.3],
  ["push-pull", 1, 0],
])("the simple epidemic with %s, fan-out %d, and loss %d", (mode, fanOut, loss) => {
  test("each round and the total time match the formulas", () => {
    const n = 100;
    const scenario = gossipCluster(n);
    const parameters = { mode, "fan-out": String(fanOut), k: "never" };
    const setting = { n, mode, fanOut, loss };
    const runs = Array.from({ length: 12 }, (_, i) => runSpread(scenario, i + 1, parameters, loss));
    let off = 0;
    let variance = 0;
    for (const { curve } of runs) {
      for (let i = 0; i + 1 < curve.length; i++) {
        const known = curve[i]!;
        const share = susceptibleAfter(setting, 1, known);
        off += curve[i + 1]! - (n - (n - known) * share);
        variance += (n - known) * share * (1 - share);
      }
    }
    expect(Math.abs(off)).toBeLessThan(4 * Math.sqrt(variance));
    const rounds = pooled(runs.map((run) => run.rounds!));
    const published = roundsToAll(setting);
    console.log(
      `${mode} ${fanOut}, loss ${loss}: ${rounds.mean.toFixed(2)} ± ${rounds.error.toFixed(2)} rounds, published ${published?.toFixed(2) ?? "–"}; off by ${(off / Math.sqrt(variance)).toFixed(2)} deviations`,
    );
    if (published === null) return;
    if (mode === "push" && fanOut === 1) {
      // Doerr & Künnemann 2014 bound the constant for one contact.
      const least = Math.floor(Math.log2(n)) + Math.log(n) - 1.116;
      const most = Math.ceil(Math.log2(n)) + Math.log(n) + 2.765;
      expect(rounds.mean).toBeGreaterThan(least - 4 * rounds.error);
      expect(rounds.mean).toBeLessThan(most + 4 * rounds.error);
    }
    expect(Math.abs(rounds.mean - published)).toBeLessThan(3 + 4 * rounds.error);
  });
});

describe("the measured residue matches the published one", () => {
  test.each([
    ["feedback-counter", 1],
    ["feedback-counter", 2],
    ["feedback-counter", 3],
    ["feedback-coin", 1],
    ["feedback-coin", 2],
    ["blind-counter", 2],
    ["blind-coin", 2],
  ] as const)("%s, k = %d", (losing, k) => {
    const n = 500;
    const scenario = gossipCluster(n);
    const runs = Array.from({ length: 8 }, (_, i) =>
      runSpread(scenario, i + 1, { k: String(k), losing }),
    );
    // A rumor can die in its first few contacts. The published figures cover only rumors that take off.
    const taken = runs.flatMap(({ died }) =>
      died !== null && died.left < 0.8 * n
        ? [died]
        : died === null
          ? [{ left: 0, traffic: 0 }]
          : [],
    );
    const left = pooled(taken.map((died) => died.left / n));
    const published = residueOf(losing, k)!;
    console.log(
      `${losing}, k = ${k}: ${left.mean.toFixed(4)} ± ${left.error.toFixed(4)} measured over ${taken.length}, ${published} published`,
    );
    // Allow 5% for large-n formulas and two-digit tables, and more for the differential equation, which has no rounds.
    const coarse = losing === "feedback-coin" ? 0.15 : 0.05;
    expect(Math.abs(left.mean - published)).toBeLessThan(
      4 * left.error + coarse * published + 1 / n,
    );
    const table = DEMERS_PUSH[losing]?.[k - 1];
    if (!table) return;
    const traffic = pooled(taken.map((died) => died.traffic));
    expect(Math.abs(traffic.mean - table.traffic)).toBeLessThan(4 * traffic.error + 0.1);
  });
});

/**
 * Measures which of two transactions survive a leader's crash. `multi-paxos/published.slow.test.ts` does the same for
 * Multi-Paxos. NETSPLIT_SAMPLE sets the number of crashes. With 10000, both files print the reference's figures.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { tally, type Trials } from "../../sdk/crash-experiment.ts";
import { scenarioNamedIn } from "../testing/load-scenario.ts";
import { play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const CRASHES = Number(process.env["NETSPLIT_SAMPLE"] ?? 400);

function runExperiment(lines: string, crashes: number) {
  const run = play(scenario, `seed 1; set workload off; set drill on; loss all 30%${lines}`, 0);
  const counted = () => tally(run.world.metrics[0] as Trials);
  while (counted().crashes < crashes) run.seek(run.time + 100 * SECOND);
  return { ...counted(), verdicts: run.world.results.map(({ verdict }) => verdict) };
}

test("at 30% loss, the second transaction never survives without the first", () => {
  const { crashes, secondOnly, verdicts } = runExperiment("", CRASHES);
  console.log(`second only: ${secondOnly} of ${crashes} crashes, 0 computed`);
  expect(secondOnly).toBe(0);
  expect(verdicts).toEqual(["holds", "holds", "holds", "not-checked"]);
});

test("the same drill finds it when followers accept gaps", () => {
  expect(runExperiment("; rule no-gaps off", 100).secondOnly).toBeGreaterThan(0);
});

test.each([
  ["6-paxos-10", 1_800, 480, 2],
  ["6-paxos-30", 1_000, 172, 12],
  ["6-zab-30", 1_500, 209, 0],
])(
  "%s at %d s has the counts that its caption quotes",
  async (name, seconds, crashes, secondOnly) => {
    const text = readFileSync(new URL(`runs/${name}.txt`, import.meta.url), "utf8");
    const named = await scenarioNamedIn(text);
    const { world } = play(named, `../../zab/runs/${name}.txt`, seconds);
    const trials = world.metrics[named.metrics.findIndex(({ id }) => id === "drill")] as Trials;
    expect(tally(trials)).toEqual({ crashes, secondOnly });
  },
);

/** Tests that the checks, metrics, and formulas claim no more than they know. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const progress = (script: string) => resultOf(play(scenario, script, 30), "clients-served");

test("a server that can't receive doesn't keep the others from electing a primary", () => {
  const deaf = "at 1s cut n1>n3; at 1s cut n2>n3; at 6s crash n1; at 6.1s restart n1";
  expect(progress(deaf).verdict).toBe("holds");
});

test("a client that can't reach a healthy primary isn't served", () => {
  expect(progress("at 3s cut c1-n1").expert).toMatch(
    /c1 hasn’t been served.*n1 remains the primary/,
  );
});

test("nine servers that are split 3-3-3 can't replace their primary", () => {
  const split = "set servers 9; at 3s partition n1 n2 n3 | n4 n5 n6 | n7 n8 n9; at 4s crash n1";
  expect(progress(split).reason).toContain("5 of the 9 votes");
});

test("a wiped disk loses acknowledged writes immediately", () => {
  const run = play(
    scenario,
    "at 3s set workload off; at 6s crash disk; at 7s restart disk wiped",
    8,
  );
  expect(resultOf(run, "no-lost-write").verdict).toBe("unknown");
});

test("a deposed primary that overwrites a very old write is caught", () => {
  const write = `write ${scenario.keys[0]}`;
  const script = [
    "rule fencing off; set workload off; latency all 10ms",
    "at 3s pause n1; at 3s cut n1-n2; at 3s cut n1-n3; at 3s cut c1-n1",
    ...Array.from({ length: 300 }, (_, i) => `at ${10_000 + 200 * i}ms client c1 ${write} ${i}`),
    `at 75s client c2 ${write} late via n1; at 75.1s resume n1`,
  ].join("; ");
  const run = play(scenario, script, 75);
  expect(resultOf(run, "no-lost-write").verdict).toBe("holds");
  run.seek(76 * SECOND);
  expect(resultOf(run, "no-lost-write").verdict).toBe("violated");
});

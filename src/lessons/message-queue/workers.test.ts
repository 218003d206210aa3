/** Tests how the broker handles crashed workers and unacknowledged jobs. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

function played(seconds: number, ...lines: readonly string[]): Run {
  const text = ["scenario message-queue", "set workload off", ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}

function logsNamed(run: Run, eventName: string) {
  return run
    .events(1, run.trace.last)
    .filter((event) => event.type === "log" && event.data.name === eventName);
}

test("a job isn't delivered or dead-lettered while every worker is down", () => {
  const crashes = ["w1", "w2", "w3"].map((worker) => `at 500ms crash ${worker}`);
  const run = played(9, "seed 1", "set visibility 1s", ...crashes, "at 1s client p1 send job");
  expect(logsNamed(run, "accepted")).toHaveLength(1);
  expect(logsNamed(run, "handed-out")).toEqual([]);
  expect(logsNamed(run, "dead-lettered")).toEqual([]);
});

test("without acks, a job is done at most once, whatever is lost", () => {
  for (let seed = 1; seed <= 40; seed++) {
    const jobs = Array.from({ length: 6 }, (_, i) => `at ${1 + i / 2}s client p1 send job`);
    // The producer's link is reliable, because a lost confirm would create a second copy.
    const lossy = ["w1", "w2", "w3"].map((worker) => `at 500ms loss ${worker}-broker 40%`);
    const run = played(20, `seed ${seed}`, "rule ack-after-work off", ...lossy, ...jobs);
    const done = logsNamed(run, "done").map(
      (event) => event.type === "log" && event.data.data?.["job"],
    );
    expect(new Set(done).size, `seed ${seed}`).toBe(done.length);
  }
});

test("visibility timeouts do not depend on the wall clock", () => {
  const run = played(
    9,
    "seed 2",
    "at 1s client p1 send job",
    "at 1.6s crash w1",
    "at 2s clock broker -60s",
  );
  expect(logsNamed(run, "visible-again")).toHaveLength(1);
  expect(logsNamed(run, "deleted")).toHaveLength(1);
});

test("a producer that loses its disk doesn't reuse a job ID", () => {
  const job = "client p1 send job";
  const run = played(
    9,
    "seed 1",
    `at 1s ${job}`,
    "at 3s crash p1",
    "at 3.5s restart p1 wiped",
    `at 4s ${job}`,
  );
  const names = logsNamed(run, "done").map(
    (event) => event.type === "log" && event.data.data?.["job"],
  );
  expect(new Set(names).size).toBe(2);
});

/** Checks the reference's numbers for messages, latency, and throughput. */
import { expect, test } from "vitest";
import { MILLISECOND, SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

function played(seconds: number, ...lines: readonly string[]): Run {
  const text = ["scenario message-queue", ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}

/** Returns the final value of one of the queue's metrics. */
function metricOf(run: Run, id: string): number {
  const metricValues = scenario.metrics[0]!.read(run.world.metrics[0], run.world);
  return metricValues.find((metric) => metric.id === id)!.value!;
}

function logsNamed(run: Run, eventName: string) {
  return run
    .events(1, run.trace.last)
    .filter((event) => event.type === "log" && event.data.name === eventName);
}

test.each([1, 2, 4])("a job in a batch of %d costs 3 + 2 / B messages", (batch) => {
  // The jobs are queued while the workers are cut off. Then one worker takes them in full batches.
  const lines = ["seed 1", "set workload off", "set capacity 12", `set batch ${batch}`];
  const away = ["w1", "w2", "w3"].map((worker) => `at 10ms cut ${worker}-broker`);
  const jobs = Array.from({ length: 8 }, () => "at 20ms client p1 send job");
  const back = ["at 3900ms crash w2", "at 3900ms crash w3", "at 3900ms heal"];
  const run = played(20, ...lines, ...away, ...jobs, ...back);
  expect(logsNamed(run, "deleted")).toHaveLength(8);
  const sent = run
    .events(1, run.trace.last)
    .flatMap((event) => (event.type === "send" ? [event] : []));
  const last = logsNamed(run, "deleted").at(-1)!.time;
  const polls = sent.filter(
    ({ node, time, data }) =>
      node === "w1" &&
      data.message.type === "ReceiveMessage" &&
      time > 10 * MILLISECOND &&
      time < last - 300 * MILLISECOND,
  );
  const others = sent.filter(
    ({ data }) => !["ReceiveMessage", "ConnectionClosed"].includes(data.message.type),
  );
  expect((others.length + polls.length) / 8).toBe(3 + 2 / batch);
});

test("a job takes two delays and the work with an idle worker, plus a timeout if the worker crashes", () => {
  for (let seed = 1; seed <= 20; seed++) {
    const opens = [`seed ${seed}`, "set workload off", "at 1s client p1 send job"];
    const took = (run: Run): number => (logsNamed(run, "done")[0]!.time - SECOND) / MILLISECOND;
    const plain = played(8, ...opens);
    expect(took(plain), `seed ${seed}`).toBeGreaterThanOrEqual(2 * 150 + 500);
    expect(took(plain), `seed ${seed}`).toBeLessThanOrEqual(2 * 200 + 800);
    const worker = logsNamed(plain, "done")[0]!.node!;
    const crashed = played(8, ...opens, `at 1.5s crash ${worker}`);
    expect(took(crashed), `seed ${seed}`).toBeGreaterThanOrEqual(3_000 + 2 * 150 + 500);
    expect(took(crashed), `seed ${seed}`).toBeLessThanOrEqual(3_000 + 2 * 200 + 800);
  }
});

test.each([
  ["batches of 1", 2.9, 3, ["set batch 1"]],
  ["batches of 4", 3.4, 3.5, ["set batch 4"]],
  [
    "batches of 4 and a larger queue",
    3.8,
    3.9,
    ["set batch 4", "set visibility 6s", "set capacity 12"],
  ],
])(
  "under heavy traffic, three workers with %s do %d to %d jobs per second",
  (_, low, high, parameters) => {
    for (const seed of [1, 2, 3]) {
      const run = played(60, `seed ${seed}`, "set workload rush", ...parameters);
      expect(metricOf(run, "done") / 60, `seed ${seed}`).toBeGreaterThan(low);
      expect(metricOf(run, "done") / 60, `seed ${seed}`).toBeLessThan(high);
    }
  },
);

test("poison messages block every worker unless they are dead-lettered", () => {
  for (const seed of [1, 2, 3]) {
    const doneLate = (...rules: readonly string[]): number => {
      const run = played(80, `seed ${seed}`, ...rules, "set poison 0.33");
      return logsNamed(run, "done").filter(({ time }) => time > 60 * SECOND).length;
    };
    expect(doneLate("rule dead-letter off"), `seed ${seed}`).toBe(0);
    expect(doneLate(), `seed ${seed}`).toBeGreaterThan(5);
  }
});

/** Measures the costs that the reference states for writes and failovers. */
import { expect, test } from "vitest";
import { MILLISECOND, SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

/** The minimum and maximum one-way delays and the batch interval from `scenario.ts`, in ms. */
const CLIENT = [60, 100] as const;
const SERVER = [120, 200] as const;
const SHIP = 600;

function play(seed: number, ...lines: string[]): Run {
  const text = ["scenario primary-backup", `seed ${seed}`, "set workload off", ...lines];
  return new Run(scenario, parseScript(text.join("\n"), scriptSchemaOf(scenario)));
}

function metric(run: Run, id: string): number | null | undefined {
  return run.world.metrics
    .flatMap((state, i) => scenario.metrics[i]!.read(state, run.world))
    .find((value) => value.id === id)?.value;
}

test.each([
  ["asynchronous", 0],
  ["semi-synchronous", 1],
  ["synchronous", 1],
])(
  "a write under %s replication: six messages, and %d round trips between servers",
  (mode, trips) => {
    for (let seed = 1; seed <= 20; seed++) {
      const run = play(seed, `set replication ${mode}`, "at 1.1s client c1 write x milk");
      run.seek(3 * SECOND);
      const events = run.events(1, run.trace.last).filter(({ time }) => time > SECOND);
      const sent = events.filter(
        (event) => event.type === "send" && !["Ping", "Pong"].includes(event.data.message.type),
      );
      expect(sent, `seed ${seed}`).toHaveLength(6);
      const latency = metric(run, `write-${mode}`)!;
      expect(latency).toBeGreaterThanOrEqual(2 * CLIENT[0] + 2 * trips * SERVER[0]);
      expect(latency).toBeLessThanOrEqual(2 * CLIENT[1] + 2 * trips * SERVER[1] + 1);
    }
  },
);

test("waiting for the slower of two backups takes longer than for the faster", () => {
  const total = (mode: string): number => {
    let sum = 0;
    for (let seed = 1; seed <= 20; seed++) {
      const run = play(seed, `set replication ${mode}`, "at 1.1s client c1 write x milk");
      run.seek(3 * SECOND);
      sum += metric(run, `write-${mode}`)!;
    }
    return sum;
  };
  expect(total("semi-synchronous")).toBeGreaterThan(total("asynchronous"));
  expect(total("synchronous")).toBeGreaterThan(total("semi-synchronous"));
});

test("an asynchronous crash loses at most one batch interval of writes", () => {
  let lost = 0;
  for (let seed = 1; seed <= 20; seed++) {
    const crash = 4 + seed / 20;
    const run = play(
      seed,
      "set workload on",
      "set replication asynchronous",
      `at ${crash}s crash n1`,
    );
    run.seek(9 * SECOND);
    const rpo = metric(run, "rpo")!;
    expect(rpo, `seed ${seed}`).toBeLessThanOrEqual(SHIP + CLIENT[1]);
    if (rpo > 0) lost++;
  }
  expect(lost).toBeGreaterThan(2);
});

test("a failover takes the detection timeout plus at most one client timeout", () => {
  for (let seed = 1; seed <= 20; seed++) {
    const run = play(seed, "set workload on", "at 4s crash n1");
    run.seek(12 * SECOND);
    const rto = metric(run, "rto")! * MILLISECOND;
    expect(rto, `seed ${seed}`).toBeGreaterThan(SECOND);
    expect(rto, `seed ${seed}`).toBeLessThan(1.6 * SECOND + 5 * SECOND);
  }
});

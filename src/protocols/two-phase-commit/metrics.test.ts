/** Compares the protocol's measured cost with the published numbers. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { commitCluster } from "./testing/cluster.ts";

const cluster = commitCluster();

function play(...lines: string[]): Run {
  return new Run(
    cluster,
    parseScript(["scenario cluster", ...lines].join("\n"), scriptSchemaOf(cluster)),
  );
}

function measured(run: Run, id: string): number | null | undefined {
  const metricValues = run.world.metrics.flatMap((state, i) =>
    cluster.metrics[i]!.read(state, run.world),
  );
  return metricValues.find((metric) => metric.id === id)?.value;
}

test("without failures: three rounds and 3n messages (BHG §7.4), n more with acknowledgments", () => {
  const run = play("at 1s client c1 book mon");
  run.seek(3 * SECOND);
  const n = 3;
  const sent = run
    .events(1, run.trace.last)
    .flatMap((event) => (event.type === "send" ? [event.data.message.type] : []));
  const count = (...types: readonly string[]) => sent.filter((type) => types.includes(type)).length;
  expect(count("VoteReq", "Yes", "No", "Commit", "Abort")).toBe(3 * n);
  expect(measured(run, "messages-per-commit")).toBe(4 * n);
  // The client's request and three rounds take 10 ms each.
  const committed = run
    .events(1, run.trace.last)
    .filter((event) => event.type === "log" && event.data.name === "committed");
  expect(committed.map(({ time }) => time)).toEqual([1.04 * SECOND, 1.04 * SECOND, 1.04 * SECOND]);
});

test("the blocking metric counts locks and their age, including at crashed nodes", () => {
  const run = play("at 1s client c1 book mon", "at 1.025s crash tm", "at 3s crash p2");
  run.seek(1.025 * SECOND);
  expect(measured(run, "locks-held")).toBe(3);
  run.seek(4.5 * SECOND);
  expect(measured(run, "locks-held")).toBe(3);
  expect(measured(run, "oldest-lock")).toBeGreaterThan(3_000);
  const freed = play("at 1s client c1 book mon", "at 1.025s crash tm", "at 3s restart tm");
  freed.seek(4 * SECOND);
  expect(measured(freed, "locks-held")).toBe(0);
  expect(measured(freed, "oldest-lock")).toBe(null);
});

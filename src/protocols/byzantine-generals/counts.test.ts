/** Compares the published message counts of OM(m) with the simulation. */
import { describe, expect, test } from "vitest";
import { SECOND } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { maxTraitors, messagesOf } from "./counts.ts";
import { generalsCluster } from "./testing/cluster.ts";
import fixture from "./counts.fixture.json";

const published = fixture.rows as [n: number, m: number, count: number][];

/** Larger cases are too slow to simulate. For example, n = 13 and m = 4 takes 108,384 messages. */
const MAX_MESSAGES = 5_000;

describe("as published", () => {
  test.each(published)("%d generals, OM(%d): %d messages by the formula", (n, m, count) => {
    expect(messagesOf(n, m)).toBe(count);
  });

  test.each(published.filter(([, , count]) => count <= MAX_MESSAGES))(
    "%d generals, OM(%d): %d messages are sent",
    (n, m, count) => {
      const scenario = generalsCluster(n);
      const run = new Run(scenario, {
        ...emptyScript(scenario.id, 1),
        parameters: { m: String(m) },
      });
      run.seek(2 * SECOND - 1);
      expect(run.world.counters.sent).toBe(count);
      const metricValues = scenario.metrics[0]!.read(run.world.metrics[0], run.world);
      expect(metricValues.map(({ value }) => value)).toEqual([count, count]);
    },
  );
});

test("n > 3m", () => {
  for (let n = 1; n < 30; n++) {
    const m = maxTraitors(n);
    expect(n > 3 * m && n <= 3 * (m + 1)).toBe(true);
  }
});

/** Checks the reference's cost of a turn: messages, disk writes, and time. */
import { expect, test } from "vitest";
import { MILLISECOND, parseDuration, SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { STRATEGY, HIGH, LOW, SERVICE_TIME } from "./preset-scripts.ts";
import { scenario } from "./scenario.ts";

test("7 messages, 5 disk writes, 6d + 2s + w + l", () => {
  const fixed = 2 * SERVICE_TIME + parseDuration("800ms")! + STRATEGY.lastStep;
  for (let seed = 1; seed <= 20; seed++) {
    const text = [
      "scenario lock-lease",
      `seed ${seed}`,
      "set workload off",
      "at 1s fire alice nextTurn",
    ];
    const run = new Run(scenario, parseScript(text.join("\n"), scriptSchemaOf(scenario)));
    run.seek(5 * SECOND);
    const events = run.events(1, run.trace.last);
    const response = events.find((event) => event.type === "return");
    if (response?.type !== "return") throw new Error(`seed ${seed}: not answered`);
    const took = response.time - response.data.began;
    // Delays are rounded to microseconds one by one.
    expect(took, `seed ${seed}`).toBeGreaterThanOrEqual(6 * LOW + fixed - MILLISECOND);
    expect(took, `seed ${seed}`).toBeLessThanOrEqual(6 * HIGH + fixed + MILLISECOND);
    expect(run.world.counters.sent).toBe(7);
    const writes = events.flatMap((event) => (event.type === "persist" ? [event.node] : []));
    expect(writes).toEqual(["alice", "lock", "storage", "storage", "lock"]);
  }
});

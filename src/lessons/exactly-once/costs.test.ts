/** Checks the reference's table of messages, disk writes, and latency. */
import { expect, test } from "vitest";
import { MILLISECOND, SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

const PAYS = "at 1s client alice transfer bob 5";

/** The shortest and longest one-way delay, a disk write, and the retry timeout, in ms, as in `scenario.ts`. */
const [LOW, HIGH, WRITE, RETRY] = [180, 240, 120, 900];

test.each<[string, readonly string[], number, number, number]>([
  ["no fault", [PAYS], 2, 2 * LOW + WRITE, 2 * HIGH + WRITE],
  [
    "request lost",
    ["at 1s cut alice>bank", PAYS, "at 1.5s heal"],
    3,
    RETRY + 2 * LOW + WRITE,
    RETRY + 2 * HIGH + WRITE,
  ],
  [
    "response lost",
    [PAYS, "at 1s cut bank>alice", "at 1.8s heal"],
    4,
    RETRY + 2 * LOW,
    RETRY + 2 * HIGH,
  ],
])("%s", (_, lines, messages, min, max) => {
  for (let seed = 1; seed <= 20; seed++) {
    const text = [`scenario exactly-once`, `seed ${seed}`, "set workload off", ...lines];
    const run = new Run(scenario, parseScript(text.join("\n"), scriptSchemaOf(scenario)));
    run.seek(5 * SECOND);
    const events = run.events(1, run.trace.last);
    const answer = events.find((event) => event.type === "return");
    if (answer?.type !== "return") throw new Error(`seed ${seed}: not answered`);
    const took = (answer.time - answer.data.began) / MILLISECOND;
    expect(took, `seed ${seed}`).toBeGreaterThanOrEqual(min);
    expect(took, `seed ${seed}`).toBeLessThanOrEqual(max);
    expect(run.world.counters.sent).toBe(messages);
    const writes = events.filter((event) => event.type === "persist" && event.node === "bank");
    expect(writes).toHaveLength(1);
  }
});

import { expect, test } from "vitest";
import { MINUTE } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

/** Returns the invariants that a ring violates within three minutes. */
function broken(lines: string): string[] {
  const text = `scenario leader-election; set algorithm ring; ${lines}`.replaceAll("; ", "\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(3 * MINUTE);
  return run
    .events(1, run.trace.last)
    .flatMap((event) =>
      event.type === "verdict" && event.data.result.verdict === "violated" && event.data.guaranteed
        ? [event.data.monitor]
        : [],
    );
}

test.each([
  "at 1.01s delay m1 30s",
  "order all any; at 1.01s delay m3 30s",
  "slow n3 20s; at 5s slow n3 0ms",
])("a late message violates no invariant: %s", (lines) => {
  expect(broken(lines)).toEqual([]);
});

test("a ring that ends without one leader violates one-leader", () => {
  expect(broken("rule swallow-smaller off")).toContain("one-leader");
});

test.each([
  ["8-two-groups.txt", 2.2, { verdict: "holds" }],
  ["8-two-groups.txt", 2.6, { verdict: "violated", nodes: ["n3", "n6"] }],
  ["3-it-comes-back.txt", 3.9, { verdict: "holds" }],
  ["3-it-comes-back.txt", 4.05, { verdict: "violated", nodes: ["n5", "n6"] }],
  ["3-it-comes-back.txt", 4.35, { verdict: "holds" }],
  ["at 2s partition n1 n2 n3 | n4 n5 n6; at 10s heal", 15, { verdict: "holds" }],
])("split brain lasts only while two nodes lead: %s at %f s", (script, seconds, result) => {
  expect(resultOf(play(scenario, script, seconds), "no-split-brain")).toMatchObject(result);
});

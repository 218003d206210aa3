import { expect, test } from "vitest";
import { anyFault, quorumFault } from "./active-fault.ts";
import { Run } from "./run.ts";
import { scriptSchemaOf } from "./script-schema.ts";
import { parseScript } from "./script.ts";
import { chatterScenario } from "./testing/chatter.ts";
import { MILLISECOND, SECOND } from "./time.ts";

function worldAfter(...lines: readonly string[]) {
  const scenario = chatterScenario(6);
  const text = ["scenario chatter", ...lines.map((line) => `at 10ms ${line}`)].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(20 * MILLISECOND);
  return run.world;
}

test.each([
  ["crash n2", "n2 is down"],
  ["slow n2 5ms", "n2 is slow"],
  ["hold timers", "timers are on hold"],
  ["cut n2>n1", "the link from n2 to n1 is cut"],
  ["loss all 1%", "the link from n1 to n2 loses 1% of its messages"],
  ["latency all 2s", "the link from n1 to n2 can take longer than 1.0 s"],
  ["latency all 900ms", null],
])("after “%s”, the fault is named", (line, fault) => {
  expect(anyFault(worldAfter(line), { maxDelay: SECOND })).toBe(fault);
});

test("the same network is evaluated separately for different limits", () => {
  const world = worldAfter("loss all 1%");
  expect(anyFault(world)).not.toBe(null);
  expect(anyFault(world, { maxLoss: 0.05 })).toBe(null);
});

test.each([
  [true, []],
  [true, ["crash n1", "crash n2"]],
  [false, ["crash n1", "crash n2", "cut n3>n4"]],
  [false, ["crash n1", "crash n2", "cut n6-n5"]],
  [true, ["partition n1 n2 | n3 n4 n5 n6"]],
  [false, ["partition n1 n2 n6 | n3 n4 n5"]],
  // Every server still reaches two others, but no three all reach each other.
  [false, ["cut n1-n3", "cut n1-n4", "cut n2-n4", "cut n2-n5", "cut n3-n5"]],
])("the client has a quorum: %s, after %j", (expected, lines) => {
  const members = ["n1", "n2", "n3", "n4", "n5"];
  expect(quorumFault(worldAfter(...lines), "n6", { members }) === null).toBe(expected);
});

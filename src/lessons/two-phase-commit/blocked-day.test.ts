/** “Block everyone” leaves Monday locked, whatever was booked before. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

test.each([0, 1, 4])("everyone is blocked after %i bookings, and Monday is locked", (bookings) => {
  const before = Array.from({ length: bookings }, (_, i) => `at ${1 + i}s client c1 book mon`);
  const text = ["scenario two-phase-commit", "seed 1", "set workload off", ...before].join("\n");
  const words = scriptSchemaOf(scenario);
  const first = new Run(scenario, parseScript(text, words));
  first.seek(6 * SECOND);
  const block = scenario.presets.find(({ id }) => id === "block-everyone")!;
  const lines = "script" in block ? block.script(first.world) : [];
  const timed = lines.map((line) => (line.startsWith("at ") ? line : `at 6s ${line}`));
  const run = new Run(
    scenario,
    parseScript([text, ...timed, "at 9s client c2 read mon"].join("\n"), words),
  );
  run.seek(12 * SECOND);
  const answer = run
    .events(1, run.world.lastEvent)
    .findLast((event) => event.type === "return" && event.node === "c2");
  expect(answer?.data).toMatchObject({ outcome: "fail", data: { reason: /^locked by T/ } });
});

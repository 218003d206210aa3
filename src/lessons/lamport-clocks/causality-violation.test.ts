/** Without merging, an update may be applied before one that its origin had seen. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("without merging, an effect is applied before its cause", () => {
  const text = `scenario ${scenario.id}
    rule merge-on-receive off
    at 1s partition r | p q
    at 12s heal
    at 15s fire r nextUpdate`;
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(25 * SECOND);
  const broken = run.world.results.flatMap(({ verdict }, i) =>
    verdict === "violated" ? [scenario.monitors[i]!.id] : [],
  );
  expect(broken).toContain("causes-first");
});

test.each([
  ["off", "violated"],
  ["on", "holds"],
])("with merging %s, causality through an acknowledgment alone: %s", (merging, verdict) => {
  const script = [
    `set workload off; rule merge-on-receive ${merging}; cut p>r`,
    ...Array.from({ length: 8 }, () => "at 0.5s fire p nextUpdate to nobody"),
    // Only q's acknowledgment tells r about p's update.
    "at 1s fire p nextUpdate; at 2s fire r nextUpdate; at 3s heal",
  ];
  expect(resultOf(play(scenario, script.join("; "), 10), "causes-first").verdict).toBe(verdict);
});

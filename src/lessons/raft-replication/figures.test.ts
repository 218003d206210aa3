/** Tests the presets that play Figures 7 and 8 of the Raft paper. */
import { expect, test } from "vitest";
import { lastIndex, SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { logIn } from "../../protocols/raft/selectors.ts";
import { scenario } from "./scenario.ts";

/** Returns a run of one of the lesson's presets, without the given script lines. */
function opened(id: string, without: string | null = null): Run {
  const preset = scenario.presets.find((entry) => entry.id === id);
  if (!preset || !("opens" in preset)) throw new Error(`no set-up is called ${id}`);
  const lines = preset.opens.filter((line) => line !== without);
  return new Run(
    scenario,
    parseScript([`scenario ${scenario.id}`, ...lines].join("\n"), scriptSchemaOf(scenario)),
  );
}

test("the Figure 8 preset loses a committed entry, but only if the commit rule is off", () => {
  expect(violatedInvariant(opened("figure-8"), 10 * SECOND)).toBe("leader-completeness");
  const safe = opened("figure-8", "rule commit-own-term-only off");
  expect(violatedInvariant(safe, 30 * SECOND)).toBe(null);
});

test("in the Figure 7 preset, all six followers end up with the leader's log", () => {
  const run = opened("figure-7");
  expect(run.world.nodes.filter((node) => node.spec.kind === "server")).toHaveLength(7);
  expect(violatedInvariant(run, 30 * SECOND)).toBe(null);
  const logs = run.world.nodes
    .filter((node) => node.spec.kind === "server")
    .map((node) => logIn(node));
  // The log has the figure's ten entries, the leader's no-op from term 8, and the client's write.
  expect(lastIndex(logs[0]!)).toBe(12);
  for (const log of logs) expect(log).toEqual(logs[0]);
  expect(logs[0]!.entries.map(({ term }) => term)).toEqual([1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8, 8]);
});

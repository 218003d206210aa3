import { expect, test } from "vitest";
import { scenario } from "../sandbox/scenario.ts";
import { SECOND } from "../sim/time.ts";
import { Host } from "./host.ts";

function tooLarge(given: typeof scenario): typeof scenario {
  return {
    ...given,
    retention: { ...given.retention!, runaway: () => "it’s too large" },
    edit: (line, running) => tooLarge(given.edit(line, running)),
  };
}

test.each(["advance", "seek"] as const)("a runaway run ends an %s with a frame", async (type) => {
  const library = { ids: ["sandbox"], load: () => Promise.resolve(tooLarge(scenario)) };
  const host = new Host(library, () => () => false);
  const script = "scenario sandbox\nadd web users rate=5000\nadd api service\nwire web api";
  await host.answer({ type: "open", script, from: "start" });
  expect(await host.answer({ type, to: 10 * SECOND })).toMatchObject({
    type: "frame",
    stopped: expect.stringMatching(/^the run stopped at 0\.\d+ ?s because it’s too large$/),
  });
  expect(await host.answer({ type: "seek", to: 0 })).not.toHaveProperty("stopped");
});

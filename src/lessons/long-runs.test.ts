/** Tests runs that outgrow their trace budget. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { emptyScript } from "../sim/intervention.ts";
import { Run } from "../sim/run.ts";
import { stateHash } from "../sim/testing/state-hash.ts";
import { isClientEvent } from "../sim/trace-log.ts";
import { scenario } from "./cap/scenario.ts";

test("sliced seeks, forks in the evicted past, and the history all match a run with a full trace", () => {
  const script = emptyScript(scenario.id, 1);
  const [whole, short] = [new Run(scenario, script), new Run(scenario, script, 1_024)];
  whole.seek(200 * SECOND);
  let slices = 1;
  while (!short.seek(200 * SECOND, () => true)) slices++;
  expect(slices).toBeGreaterThan(10);
  expect(stateHash(short.world)).toBe(stateHash(whole.world));
  for (const run of [whole, short]) {
    run.intervene({ at: 20 * SECOND, what: { type: "crash", node: "n1" } });
    run.seek(90 * SECOND);
    run.seek(80 * SECOND);
  }
  expect(stateHash(short.world)).toBe(stateHash(whole.world));
  expect(short.history()).toEqual(whole.events(1, whole.world.lastEvent).filter(isClientEvent));
});

/** Runs that are longer than the trace that is kept of them. */
import { expect, test } from "vitest";
import { emptyScript } from "../kernel/intervention.ts";
import { Run } from "../kernel/run.ts";
import { stateHash } from "../kernel/testing/state-hash.ts";
import { SECOND } from "../kernel/time.ts";
import { isOfClient } from "../kernel/trace-log.ts";
import { scenario } from "./cap/scenario.ts";

test("a seek in slices, a fork in the forgotten past and the history are as in a run that keeps all", () => {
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
  expect(short.history()).toEqual(whole.events(1, whole.world.lastEvent).filter(isOfClient));
});

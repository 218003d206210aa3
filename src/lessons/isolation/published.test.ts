/** Runs every interleaving of two three-step transactions against the database. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { orders } from "../../protocols/isolation/metrics.ts";
import { scenario } from "./scenario.ts";

/** Returns how many interleavings ran and how many went wrong. */
function played(...lines: readonly string[]) {
  const script = parseScript(["scenario isolation", ...lines].join("\n"), scriptSchemaOf(scenario));
  const run = new Run({ ...scenario, monitors: [], metrics: [orders] }, script);
  run.seek(10 * SECOND);
  return orders.read(run.world.metrics[0] as never, run.world).map(({ value }) => value);
}

test.each([
  ["sign-off", "snapshot-isolation", 18],
  ["sign-off", "serializable", 0],
  ["sign-off", "read-committed", 18],
  ["sign-off", "repeatable-read", 0],
  ["admit", "repeatable-read", 0],
  ["admit", "snapshot-isolation", 0],
  ["admit", "serializable", 0],
  ["admit", "read-committed", 18],
])("%s under %s: %i of 20 interleavings go wrong", (clients, isolation, wrong) => {
  expect(played(`set clients ${clients}`, `set isolation ${isolation}`)).toEqual([20, wrong]);
});

test.each(["tester", "db"])(
  "a crash of %s during an interleaving doesn't count as a wrong result",
  (node) => {
    const crash = [`at 130ms crash ${node}`, `at 1s restart ${node}`];
    expect(played("set clients admit", ...crash)).toEqual([20, 0]);
  },
);

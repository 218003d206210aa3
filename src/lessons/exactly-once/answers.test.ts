/** Tests that clients get true responses and that no new request is mistaken for a duplicate. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { accountsOf } from "../../protocols/exactly-once/selectors.ts";
import { scenario } from "./scenario.ts";

/** Plays a script and returns each transfer's outcome and the final balances. */
function play(text: string) {
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(10 * SECOND);
  const outcomes = run
    .events(1, run.trace.last)
    .flatMap((event) =>
      event.type === "return" ? [[event.data.outcome, event.data.data?.["answered"]]] : [],
    );
  return { outcomes, accounts: accountsOf(run.world) };
}

test("without an ID, a refusal leaves the outcome unknown", () => {
  const { outcomes, accounts } = play(`scenario exactly-once
    seed 1
    set mode at-least-once
    set workload off
    at 1s client alice transfer bob 60
    at 1.4s drop m2`);
  expect(outcomes).toEqual([["unknown", true]]);
  expect(accounts).toEqual({ alice: 40, bob: 160, carol: 100 });
});

test("with an ID, a refusal applies to every copy", () => {
  const { outcomes, accounts } = play(`scenario exactly-once
    seed 1
    set workload off
    at 1s client alice transfer bob 160
    at 1.4s drop m2
    at 1.5s client carol transfer alice 80`);
  expect(outcomes).toContainEqual(["fail", true]);
  expect(accounts).toEqual({ alice: 180, bob: 100, carol: 20 });
});

test("a client that loses its disk doesn't reuse an ID", () => {
  const { outcomes, accounts } = play(`scenario exactly-once
    seed 1
    set workload off
    at 1s client alice transfer bob 20
    at 2s client alice transfer bob 20
    at 3s crash alice
    at 3.1s restart alice wiped
    at 4s client alice transfer carol 50`);
  expect(outcomes).toEqual([
    ["ok", true],
    ["ok", true],
    ["ok", true],
  ]);
  expect(accounts).toEqual({ alice: 10, bob: 140, carol: 150 });
});

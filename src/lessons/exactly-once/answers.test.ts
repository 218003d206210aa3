/** What clients are told of their transfers is true, and nobody's request is taken for another. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { accountsOf } from "../../protocols/exactly-once/selectors.ts";
import { scenario } from "./scenario.ts";

/** How each transfer ended, and the accounts after that. */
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

test("a refused copy without an id is no “no”: another may have been done", () => {
  const { outcomes, accounts } = play(`scenario exactly-once
    seed 1
    set mode at-least-once
    set workload off
    at 1s client alice transfer bob 60
    at 1.4s drop m2`);
  expect(outcomes).toEqual([["unknown", true]]);
  expect(accounts).toEqual({ alice: 40, bob: 160, carol: 100 });
});

test("with an id “refused” holds for every copy", () => {
  const { outcomes, accounts } = play(`scenario exactly-once
    seed 1
    set workload off
    at 1s client alice transfer bob 160
    at 1.4s drop m2
    at 1.5s client carol transfer alice 80`);
  expect(outcomes).toContainEqual(["fail", true]);
  expect(accounts).toEqual({ alice: 180, bob: 100, carol: 20 });
});

test("a client that has lost its disk uses no id again", () => {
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

/** Tests that client sessions use sequence numbers to tell retries from new requests. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { leaderOf, raftOf } from "../../protocols/raft/selectors.ts";
import { scenario } from "./scenario.ts";

test("a client's new requests aren't treated as duplicates after its disk is wiped", () => {
  const text = `scenario ${scenario.id}
    seed 1
    at 10s set workload off
    at 15s crash c1
    at 15.5s restart c1 wiped
    at 16s client c1 write x Rome`;
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(20 * SECOND);
  const last = run.events(1, run.trace.last).findLast(({ type }) => type === "return");
  expect(last).toMatchObject({ node: "c1", data: { outcome: "ok" } });
  expect(raftOf(run.world.node(leaderOf(run.world)!))!.machine.store["x"]).toBe("Rome");
});

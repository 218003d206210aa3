/** Tests membership changes that can’t finish, and repeated requests. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { changeIn, unsettledIn } from "../../protocols/consistent-hashing/selectors.ts";
import { scenario } from "./scenario.ts";

function played(lines: readonly string[], seconds: number): Run {
  const quiet = ["scenario consistent-hashing", "seed 1", "set workload off", "set churn off"];
  const text = [...quiet, ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}

function returns(run: Run, client: string) {
  return [...run.events(1, run.trace.last)].flatMap((event) =>
    event.type === "return" && event.node === client ? [event.data] : [],
  );
}

test("a crashed node can’t leave, but the ring can change after it restarts", () => {
  const run = played(
    ["at 1s crash s2", "at 2s client c1 leave s2", "at 8s restart s2", "at 10s client c2 join s5"],
    20,
  );
  expect(returns(run, "c1")).toMatchObject([
    {
      outcome: "fail",
      data: { reason: "s2 isn’t responding, and it has the only copy of its keys" },
    },
  ]);
  expect(returns(run, "c2")).toMatchObject([{ outcome: "ok" }]);
  expect(changeIn(run.world).now.members).toEqual(["s1", "s2", "s3", "s4", "s5"]);
  expect(unsettledIn(run.world)).toEqual([]);
});

test("a join finishes only after a crashed node restarts", () => {
  const lines = ["at 1s crash s2", "at 2s client c1 join s5"];
  const blocked = played(lines, 20);
  expect(unsettledIn(blocked.world)).toContain("s2");
  expect(returns(blocked, "c1")).toMatchObject([{ outcome: "unknown" }]);
  const back = played([...lines, "at 5s restart s2"], 20);
  expect(unsettledIn(back.world)).toEqual([]);
  expect(returns(back, "c1")).toMatchObject([{ outcome: "ok" }]);
});

test("a join is acknowledged only after every node has settled", () => {
  const run = played(["at 1s client c1 join s5"], 8);
  const events = [...run.events(1, run.trace.last)];
  const settled = events.find(({ type, data }) => type === "log" && data.name === "all-settled")!;
  const done = events.find(({ type }) => type === "return")!;
  expect(done.time).toBeGreaterThan(settled.time);
});

test("a retried join succeeds instead of being rejected as a duplicate", () => {
  const run = played(["at 900ms cut m1>c1", "at 1s client c1 join s5", "at 4.5s heal"], 12);
  expect(returns(run, "c1")).toMatchObject([{ outcome: "ok" }]);
});

test("a timeout isn’t reported as a refusal", () => {
  const run = played(
    [
      "at 1s crash s1",
      "at 1s crash s2",
      "at 1s crash s3",
      "at 1s crash s4",
      "at 2s client c1 read k1",
    ],
    12,
  );
  expect(returns(run, "c1")).toMatchObject([{ outcome: "unknown" }]);
});

test("a client that was told to wait on every attempt reports the reason", () => {
  const run = played(
    [
      "at 1s crash s1",
      "at 1.5s client c1 join s5",
      // The change waits for s1, and so do s5's keys.
      "at 3s client c2 join s6",
      "at 10s client c2 read k16",
    ],
    20,
  );
  expect(returns(run, "c2")).toMatchObject([
    // A copy of its request may still be on its way.
    {
      outcome: "unknown",
      data: { reason: "the previous change is still in progress", answered: true },
    },
    { outcome: "fail", data: { reason: "the key is still being transferred" } },
  ]);
});

test.each([
  ["mod", "monotone"],
  ["ring", "load-bound"],
])("%s isn’t blamed for a guarantee that it doesn’t make: %s", (placement, invariant) => {
  const run = played([`set placement ${placement}`, "set virtual 1", "at 1s client c1 join s5"], 8);
  const result = run.world.results[scenario.monitors.findIndex(({ id }) => id === invariant)]!;
  expect(result).toMatchObject({ verdict: "violated", guaranteed: false });
  expect(result.expert).toContain("This isn’t guaranteed");
});

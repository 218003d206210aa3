/** Tests how the balancer counts requests that are lost on a link or delayed by a pause. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

function played(seconds: number, ...lines: readonly string[]): Run {
  const text = [
    "scenario load-balancing",
    ...(lines[0]?.startsWith("seed") ? [] : ["seed 1"]),
    ...lines,
  ].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}

/** Returns the fraction of requests that were sent to s1, starting at `from` seconds. */
function shareOfS1(run: Run, from: number): number {
  const sent = run
    .events(1, run.trace.last)
    .filter(
      (event) =>
        event.time >= from * SECOND &&
        event.type === "send" &&
        event.node === "lb" &&
        event.data.message.type === "Request",
    );
  return sent.filter(({ peer }) => peer === "s1").length / sent.length;
}

const SHORT_CUT = [
  "set algorithm least-connections",
  "set load 50%",
  "at 5.27s cut lb-s1",
  "at 5.3s heal",
];

test("a request lost in a brief cut doesn't count against its server forever", () => {
  expect(shareOfS1(played(75, ...SHORT_CUT), 25)).toBeGreaterThan(0.17);
  const leaking = played(75, "rule request-timeout off", ...SHORT_CUT);
  expect(shareOfS1(leaking, 25)).toBeLessThan(0.1);
  expect(leaking.world.results.map(({ verdict }) => verdict)).toContain("violated");
});

test("without redispatch, the late answer of a paused server reaches its client", () => {
  const run = played(
    9,
    "set workload off",
    "rule redispatch off",
    "at 1s client c1 request",
    "at 1.15s pause s1",
    "at 6s resume s1",
  );
  const returns = run.events(1, run.trace.last).filter(({ type }) => type === "return");
  expect(returns).toMatchObject([{ data: { outcome: "ok" } }]);
});

test("a violation remains after health checks are turned back on", () => {
  const run = played(10, "rule health-check off", "at 2s crash s2", "at 6s rule health-check on");
  const index = scenario.monitors.findIndex(({ id }) => id === "no-traffic-to-the-dead");
  expect(run.world.results[index]?.verdict).toBe("violated");
});

test("resending isn't guaranteed if a wiped disk hides a server's restart", () => {
  const run = played(2.8, "seed 2992", "at 1s crash s4", "at 1.5s restart s4 wiped");
  const answered = scenario.monitors.findIndex(({ id }) => id === "answered");
  expect(run.world.results[answered]).toMatchObject({ verdict: "unknown", guaranteed: false });
});

test("clients never reuse a request ID after their disk is wiped", () => {
  const request = "client c1 request";
  const run = played(
    9,
    "set workload off",
    `at 1s ${request}`,
    "at 3s crash c1",
    "at 3.5s restart c1 wiped",
    `at 4s ${request}`,
  );
  const ids = run
    .events(1, run.trace.last)
    .flatMap((event) =>
      event.type === "send" && event.node === "c1" ? [JSON.stringify(event.data.message)] : [],
    );
  expect(ids).toHaveLength(2);
  expect(new Set(ids).size).toBe(2);
});

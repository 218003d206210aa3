/** Tests that the checks and metrics claim no more than they know. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { logEvent, resultAfter, traceEvent } from "../testing/feed.ts";
import { play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a transfer is still held to its guarantee after the mode changes", () => {
  const lines =
    "rule dedupe off; set workload off; at 1s client alice transfer bob 5; at 1s cut bank>alice; at 1.5s set mode at-least-once";
  expect(play(scenario, lines, 3).world.results[1]).toMatchObject({
    verdict: "violated",
    guaranteed: true,
  });
});

test("a retry storm is named as the reason why progress isn't checked", () => {
  const run = play(scenario, "set mode at-least-once; set resend 100ms; latency all 400ms", 2);
  expect(resultOf(run, "clients-served").reason).toBe("retries have overloaded the bank");
});

test("shortening the retry timeout doesn't make a waiting client late", () => {
  const lost =
    "set workload off; set resend 10s; cut alice>bank; at 1s client alice transfer bob 5";
  const run = play(scenario, `${lost}; at 2s heal; at 2s set resend 100ms`, 1);
  expect(violatedInvariant(run, 13 * SECOND)).toBe(null);
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});

test("a copy of a transfer that the check has discarded isn't reported as holding", () => {
  const run = play(scenario, "", 0);
  const client = scenario.nodes.find(({ kind }) => kind === "client")!.id;
  const moved = (op: number) => logEvent("bank", "moved", { client, op, part: "credit" });
  const history = Array.from({ length: 30 }, (_, i) => [
    traceEvent("call", client, { op: i + 1, operation: { f: "transfer", key: "b", value: 1 } }),
    moved(i + 1),
  ]).flat();
  const verdictAfter = (...ops: number[]) =>
    resultAfter(run, "at-most-once", [...history, ...ops.map(moved)]).verdict;
  expect(verdictAfter()).toBe("holds");
  expect(verdictAfter(6)).toBe("not-checked");
  expect(verdictAfter(6, 7)).toBe("violated");
});

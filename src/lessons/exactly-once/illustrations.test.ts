/** Tests the facts of the pictures at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Street } from "../../protocols/exactly-once/street.ts";
import { figureOf, play } from "../testing/play.ts";
import type { Payday } from "./illustrations.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("three different fates all leave the phone waiting", () => {
  const customers = [
    { request: { fate: "lost" } },
    { result: "paid", response: { fate: "lost" } },
    { request: { fate: "flying" } },
  ].map((attempt) => ({ screen: "waiting", givesUp: true, attempts: [attempt] }));
  expect(figureAt("1-silence", 2, "everyone")).toMatchObject({ facts: { customers } });
});

test.each([
  ["4-toy-no-id", "twice"],
  ["4-a-number", "seen"],
])("in %s, the retry's result is “%s”", (run, result) => {
  expect(figureAt(run, 2.3, "bob-pays")).toMatchObject({
    facts: { customers: [{ attempts: [{ result: "paid" }, { result }] }] },
  });
});

test.each([
  ["5-crash-in-between", 1.4, ["saved", "saved", "lost"]],
  ["5-one-write", 1.3, ["lost", "lost", "lost"]],
])("in %s, the crash at %d s leaves %j", (run, seconds, states) => {
  expect(figureAt(run, seconds, "writes")).toMatchObject({
    facts: { bank: { changes: states.map((state) => ({ state })) } },
  });
});

test.each([
  ["8-app-counts-taps", true],
  ["8-you-are-the-app", false],
])("in %s, whether payment #2 is one too many is %s", (run, isOverpaid) => {
  expect(figureAt(run, 3.9, "bob-pays")).toMatchObject({ facts: { customers: [{ isOverpaid }] } });
});

test("sending once fails Alice, and retrying fails Bob", () => {
  expect(figureAt("3-ask-again", 2.62, "dilemma")).toMatchObject({
    facts: { once: [{ charges: 0 }, { charges: 1 }], retried: [{ charges: 1 }, { charges: 2 }] },
  });
});

test("a crash stays on the receipt that it followed", () => {
  expect(figureAt("5-crash-in-between", 2.6, "writes")).toMatchObject({
    facts: { customers: [{ attempts: [{ precedesCrash: true }, { result: "twice" }] }] },
  });
});

test("a pause stays in the picture after the bank resumes", () => {
  const run = play(scenario, "set workload off; at 1s pause bank; at 2s resume bank", 3);
  expect(figureOf(run, "alice-pays")).toMatchObject({
    facts: { outage: { status: "paused", from: 1_000_000, until: 2_000_000 } },
  });
});

const alice = (script: string, seconds: number) => {
  const start = "set workload off; set mode at-least-once; latency all 200ms";
  const run = play(scenario, `${start}; ${script}`, seconds);
  return (figureOf(run, "free-play") as Illustration<Street>).facts.customers[0]!;
};
const PAY = "client alice transfer bob 5";

test("a retry after a long cut is still a second charge, until the next payment starts", () => {
  const script = `at 1s ${PAY}; at 1.4s cut alice-bank; at 30s heal; at 35s ${PAY}`;
  expect(alice(script, 34).isOverpaid).toBe(true);
  expect(alice(script, 36).isOverpaid).toBe(false);
});

test("a request that the network duplicates is charged twice", () => {
  expect(alice(`duplication all 100%; at 1s ${PAY}`, 3).isOverpaid).toBe(true);
});

test("in the lab, two quick clicks are two payments", () => {
  expect(alice(`at 1s ${PAY}; at 1.1s ${PAY}`, 4).isOverpaid).toBe(false);
});

test.each([
  ["on", 3],
  ["off", 2],
])("with durable IDs %s, a payment makes %d changes on disk", (rule, count) => {
  const start = `set workload off; set mode effectively-once; rule durable-dedupe ${rule}`;
  const run = play(scenario, `${start}; at 1s ${PAY}`, 3);
  expect(figureOf(run, "writes")).toHaveProperty("facts.bank.changes.length", count);
});

test("Carol’s late payment counts as spent, although her balance is back at 100", () => {
  expect(figureAt("2-ask-once", 4.32, "everyone")).toMatchObject({
    facts: { bank: { accounts: [{ spent: 0 }, { spent: 10 }, { coins: 100, spent: 10 }] } },
  });
});

test.each([
  ["6-bank-ignores-the-retry", 2.1, "alice-pays", "ignored"],
  ["8-app-reuses-the-id", 3.85, "bob-pays", "skipped"],
])("in %s at %d s, the last attempt in “%s” is %s", (run, seconds, id, result) => {
  const { facts } = figureAt(run, seconds, id) as Illustration<Street>;
  expect(facts.customers[0]!.attempts.at(-1)).toMatchObject({ result });
});

test("a phone that restarts has forgotten its payment", () => {
  const script =
    "set workload off; at 1s client bob transfer carol 10; at 1.1s crash bob; at 1.2s restart bob";
  expect(figureOf(play(scenario, script, 2), "writes")).toMatchObject({
    facts: { customers: [{ screen: "forgot" }] },
  });
});

test.each([
  ["5-crash-in-between", ["repeated", "repeated", "saved"]],
  ["5-one-write", ["saved", "saved", "saved"]],
])("in %s, the retry leaves %j", (run, states) => {
  expect(figureAt(run, 3.5, "writes")).toMatchObject({
    facts: { bank: { changes: states.map((state) => ({ state })) } },
  });
});

test("payday's longest line keeps every retry", () => {
  const start = "set workload off; set resend 100ms; latency all 50ms; slow bank 200ms";
  const payments = `at 1s ${PAY}; at 1.6s client bob transfer carol 10; at 2.2s client carol transfer alice 10`;
  const lineAt = (seconds: number) =>
    (figureOf(play(scenario, `${start}; ${payments}`, seconds), "payday") as Illustration<Payday>)
      .facts.line;
  const carols = lineAt(3.65).filter(({ client }) => client === "carol");
  expect(carols.map(({ isRetry }) => isRetry)).toEqual([
    false,
    ...Array.from({ length: 14 }, () => true),
  ]);
});

test("the line empties even if the bank's full queue dropped some retries", () => {
  const start = "set workload off; set resend 100ms; latency all 50ms";
  const run = play(scenario, `${start}; at 0.5s pause bank; at 1s ${PAY}; at 3s resume bank`, 8);
  expect(figureOf(run, "payday")).toHaveProperty("facts.line", []);
});

test("payday counts the bank's work, and a wait ends when the first response arrives", () => {
  const start = "set workload off; set resend 200ms; latency all 50ms; slow bank 200ms";
  const run = play(scenario, `${start}; at 1s ${PAY}`, 4);
  const { served, waits, customers } = (figureOf(run, "payday") as Illustration<Payday>).facts;
  expect(served.map(({ isRetry }) => isRetry)).toEqual([false, true, true, true]);
  const until = customers[0]!.attempts[0]!.response!.ended;
  expect(until).toBeGreaterThan(1_600_000);
  expect(waits["alice"]).toMatchObject({ from: 1_000_000, until });
});

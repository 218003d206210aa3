/** Compares the measured goodput and availability with queueing theory and the product rule. */
import { expect, test } from "vitest";
import { drawAt, exponentialTime, type Response, type Settings } from "#sdk";
import type { TimerParams } from "../../sim/behavior.ts";
import { startingSettings } from "../../sim/settings.ts";
import { figureOf, play } from "../testing/play.ts";
import { availability, goodput, outcomes } from "../../protocols/microservices/metrics.ts";
import { scenario } from "./scenario.ts";
import { disciplineOf, service, SERVICE_TIME } from "../../protocols/microservices/services.ts";
import { timeoutOf } from "../../protocols/microservices/settings.ts";
import { inTime } from "../../protocols/microservices/theory.ts";

/** The length of a run, in mean service times. The reference's table was measured with 50,000. */
const LENGTH = 8_000;

/** Returns the fraction answered in time during the second half. It runs the payment service alone, which is several times faster. */
function answered(load: number, settings: Settings): number {
  const mean = SERVICE_TIME.pay;
  const end = LENGTH * mean;
  const at = (now: number) => ({ now, monotonic: now, random: drawAt(1, now, 0) });
  const counts = (sent: number) => sent >= end / 2 && sent < end;
  const config = { workers: 1, service: mean };
  let { state } = service.boot({
    id: "pay",
    peers: [],
    members: {},
    disk: {},
    settings,
    config,
    ...at(0),
  });
  let [arrival, due, all, good] = [0, Infinity, 0, 0];
  let timer: TimerParams["event"] | null = null;
  while (arrival < end + timeoutOf(settings)) {
    const now = Math.min(arrival, due);
    const request = { type: "Request", from: "shop", id: String(now), attempt: 1 };
    const step = service.react(state, { ...(now === due ? timer! : request), ...at(now) });
    if (now === due) due = Infinity;
    else {
      arrival += exponentialTime(drawAt(2, now, 0), mean / load);
      if (counts(now)) all++;
    }
    state = step.state;
    for (const { type, params } of step.effects) {
      if (type === "setTimer") [due, timer] = [now + params.delay, params.event];
      if (type !== "send" || params.message.type !== "Response") continue;
      const sent = Number((params.message as Response).id);
      if (counts(sent) && now - sent <= timeoutOf(settings)) good++;
    }
  }
  return good / all;
}

test.each([
  [1.1, 100, "oldest first", 0, 0.01],
  [1.1, 100, "newest first", 0.888, 0.025],
  [1.1, 10, "newest first", 0.775, 0.02],
  [2, 10, "newest first", 0.495, 0.02],
  [1.1, 100, "limit 50", 0.909_091, 0.035],
  // A simulated value. It varies more, since most waits end near the timeout.
  [1.1, 100, "drop expired", 0.83, 0.05],
])("load %d, timeout %d, %s: %d are in time", (load, timeout, queue, expected, tolerance) => {
  const settings = startingSettings(scenario, {
    parameters: {
      timeout: `${timeout / 10}s`,
      expired: queue === "drop expired" ? "drop" : "serve",
    },
    rules: { "newest-first": queue === "newest first", "shed-load": queue === "limit 50" },
  });
  const share = answered(load, settings);
  expect(Math.abs(share - expected)).toBeLessThan(tolerance);
  expect(inTime(load, timeout, disciplineOf(settings))).toEqual(
    queue === "drop expired" ? null : expect.closeTo(expected, 2),
  );
});

test.each([
  ["2-fallback", 2, outcomes, "page views", ["0", "1", "0"]],
  ["3-cascade", 30.65, outcomes, "orders", ["33", "–", "56"]],
  ["4-bulkhead", 30.65, outcomes, "orders", ["89", "–", "0"]],
  ["6-newest-first", 220, goodput, "measured, last 100 s", ["89%"]],
  ["7-shed-load", 220, goodput, "measured, last 100 s", ["89%"]],
])("the whole shop in %s measures what the caption says", (name, seconds, metric, label, texts) => {
  const run = play({ ...scenario, metrics: [metric] }, `${name}.txt`, seconds);
  const row = { label, cells: texts.map((text) => ({ text })) };
  expect(figureOf(run, metric.id)).toHaveProperty("rows", expect.arrayContaining([row]));
});

test("the bus and the payment service together are down as long as the caption says", () => {
  const run = play({ ...scenario, metrics: [availability] }, "8-bus.txt", 10_000);
  const tokens = [{ text: "99.89%" }, { text: "9.6 h down" }];
  expect(figureOf(run, "availability")).toMatchObject({ rows: [{ cards: [{}, {}, { tokens }] }] });
});

/** Tests that the checks and metrics claim no more than they know. */
import { expect, test } from "vitest";
import { logEvent, resultAfter } from "../testing/feed.ts";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  "at 5s crash hotel; at 6s restart hotel",
  "set sold-out car",
  "set seats 3",
  "loss all 10%",
  "rule compensate off",
])("the formula doesn't apply after “%s”", (lines) => {
  expect(figureOf(play(scenario, lines, 10), "tally")).toMatchObject({
    rows: [{ label: "counted" }],
    note: expect.stringContaining("doesn’t apply"),
  });
});

test("the formula applies to any number of steps and any failure rate", () => {
  expect(figureOf(play(scenario, "set steps 9; set failures 2.5%", 10), "tally")).toMatchObject({
    rows: [{}, { cells: [{ text: "20.4%" }, { text: "17.9%" }] }],
  });
});

test.each(["hotel", "o1"])("trips that time out while %s is down count as failed", (node) => {
  const run = play(scenario, `set failures 0; at 3s crash ${node}`, 25);
  expect(metricValueOf(run, "failed").value).toBeGreaterThan(0);
  expect(run.world.results[0]).toMatchObject({ verdict: "not-checked", reason: `${node} is down` });
});

test("isolation is violated when the compensated trip holds any of the seats, not only the last", () => {
  const trips = "at 1s client c1 book; at 1.05s client c2 book; at 1.05s client c2 book";
  const quiet = "set seats 2; set failures 0; set workload off; latency all 10ms";
  const run = play(scenario, `${quiet}; cut o1-hotel; ${trips}; at 3s heal`, 5);
  expect(resultOf(run, "isolation").verdict).toBe("violated");
});

test("any service of the trip can be sold out", () => {
  const run = play(scenario, "set steps 9; set failures 0; set sold-out museum", 15);
  expect(metricValueOf(run, "failed").value).toBe(100);
  expect(() => play(scenario, "set sold-out tour", 0)).toThrow("choose flight, hotel, or car");
});

const booked = (trip: string) => logEvent("flight", "booked", { trip });
const manyTrips = Array.from({ length: 50 }, (_, i) => booked(`B${i + 1}`));

test("a double booking is found however many trips the other orchestrator books in between", () => {
  const run = play(scenario, "", 0);
  const verdictAfter = (trip: string) =>
    resultAfter(run, "at-most-once", [booked("A1"), ...manyTrips, booked(trip)]).verdict;
  expect(["A1", "A2", "B1"].map(verdictAfter)).toEqual(["violated", "holds", "not-checked"]);
});

test("an open booking stays in the isolation check however many others are never canceled", () => {
  const events = [
    booked("A1"),
    ...manyTrips,
    logEvent("flight", "refused", { trip: "B51", holder: "B50" }),
    logEvent("flight", "cancelled", { trip: "A1" }),
  ];
  expect(resultAfter(play(scenario, "", 0), "isolation", events).verdict).toBe("violated");
});

test.each([
  ["rule compensate off", 0],
  ["set sold-out car", 0],
  ["set sold-out car; rule compensate off", 2],
])("after “%s”, one trip leaves %i bookings behind", (lines, count) => {
  const run = play(scenario, `set workload off; set failures 0; ${lines}; at 1s client c1 book`, 4);
  expect(metricValueOf(run, "stranded").value).toBe(count);
});

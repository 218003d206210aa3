/** Tests what the pictures show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Funnel } from "../../protocols/saga/funnel.ts";
import type { Agency } from "../../protocols/saga/trip.ts";
import { figureOf, metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = (run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration).facts;

test.each([
  ["2-no-compensation", 700, "bad"],
  ["2-no-car", 0, "good"],
])("in %s, Alice ends up paying %i dollars", (run, value, tone) => {
  expect(factsAt(run, 2.3, "trip")).toMatchObject({ paid: value, isOvercharged: value > 0 });
  expect(metricValueOf(play(scenario, `${run}.txt`, 2.3), "paid")).toMatchObject({ value, tone });
});

test("the last seat ends up empty, although Bob was refused", () => {
  expect(factsAt("3-last-seat", 2.2, "trip")).toMatchObject({
    stops: [{ guests: [], records: ["A1 canceled", "B1 refused"] }, {}, {}],
  });
});

test("the saga log survives the crash", () => {
  expect(factsAt("6-crash", 1.55, "trip")).toMatchObject({ agents: [{ log: "book hotel" }] });
  expect(factsAt("6-crash", 1.55, "logged-trip")).toMatchObject({
    entries: ["flight done", "hotel started"],
  });
});

test("the log of a completed saga lists every step", () => {
  expect(factsAt("6-crash", 2.5, "logged-trip")).toMatchObject({
    entries: ["flight done", "hotel done", "car done"],
  });
});

test("the hotel ignores a booking that arrives after its cancellation", () => {
  expect(factsAt("7-overtaken", 3.25, "race")).toMatchObject({
    deeds: [{ text: "A1 canceled" }, { text: "ignored" }],
  });
});

test("fewer trips get past the last step than the first", () => {
  const { stops } = factsAt("4-toy", 60, "funnel") as Funnel;
  expect(stops.at(-1)!.booked).toBeLessThan(stops[0]!.booked);
});

test.each([0, 15.7, 40])("at a failure rate of %d, the funnel’s 50 trips add up", (rate) => {
  const run = play(scenario, `seed 2; set steps 5; set failures ${rate}`, 56);
  const { stops } = (figureOf(run, "funnel") as Illustration<Funnel>).facts;
  const refusedAfter = (i: number) => stops.slice(i + 1).reduce((sum, one) => sum + one.refused, 0);
  expect(stops[0]!.booked + stops[0]!.refused).toBe(50);
  expect(stops.map(({ refunded }) => refunded)).toEqual(stops.map((_, i) => refusedAfter(i)));
});

test("the first step is sometimes refunded, but the last step never is", () => {
  const { stops } = factsAt("4-toy", 60, "funnel") as Funnel;
  expect(stops[0]!.refunded).toBeGreaterThan(0);
  expect(stops.at(-1)!.refunded).toBe(0);
});

test.each([
  ["on", false],
  ["off", true],
])("in the lab, with compensation %s, whether bookings are left behind is %s", (rule, isLeft) => {
  const run = play(scenario, `rule compensate ${rule}; at 3s crash car`, 12);
  const { agents, stops } = (figureOf(run, "lab-trips") as Illustration<Agency>).facts;
  expect(agents).toHaveLength(2);
  expect(stops[0]!.lab!.leftBehind > 0).toBe(isLeft);
});

test("the comic of the lost update follows the flight’s bookings", () => {
  const [alice, bob] = [{ guest: "c1" }, { guest: "c2" }];
  expect(factsAt("3-both-book", 1.3, "lost-update")).toHaveLength(1);
  expect(factsAt("3-both-book", 2.05, "lost-update")).toMatchObject([
    { traveler: "c1", isUndo: false, seats: [alice] },
    { traveler: "c2", isUndo: false, seats: [alice, bob] },
    { traveler: "c1", isUndo: true, seats: [null, bob] },
  ]);
  expect(factsAt("3-last-seat", 2.05, "lost-update")).toMatchObject([
    { seats: [alice] },
    { seats: [null] },
  ]);
});

test("an agent that restarts with no log leaves Alice overcharged", () => {
  expect(factsAt("6-forgets", 4.6, "trip")).toMatchObject({
    agents: [{ hasForgotten: true }],
    isOvercharged: true,
  });
  expect(factsAt("6-crash", 2.05, "trip")).toMatchObject({
    agents: [{ hasForgotten: false }],
    isOvercharged: false,
  });
});

test("the bill separates a charge that follows its refund from an ordinary duplicate", () => {
  const carOf = (run: string, seconds: number) =>
    (factsAt(run, seconds, "trip") as Agency).stops[2];
  expect(carOf("7-rents-again", 4.15)).toMatchObject({ charges: 2, lateCharges: 1 });
  expect(carOf("7-two-cars", 2.25)).toMatchObject({ charges: 2, lateCharges: 0 });
});

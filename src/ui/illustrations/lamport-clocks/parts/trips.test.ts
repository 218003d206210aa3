import { expect, test } from "vitest";
import { firstTrips, isSlow, plannedTrips } from "./trips.ts";

const links = [
  { from: "p", to: "q", delay: 13 },
  { from: "p", to: "r", delay: 4 },
  { from: "r", to: "q", delay: 4 },
];
const trips = plannedTrips([{ from: "p", operation: "+$50", sent: 10 }], links);

test("a planned update arrives after each link’s delay", () => {
  expect(trips).toMatchObject([
    { to: "q", arrives: 23 },
    { to: "r", arrives: 14 },
  ]);
  expect(trips.map((trip) => isSlow(trip, links))).toEqual([true, false]);
});

test("acks and resends aren’t first trips", () => {
  const ack = { ...trips[0]!, operation: null };
  const resend = { ...trips[0]!, sent: 25, arrives: 38 };
  expect(firstTrips([ack, ...trips, resend])).toEqual(trips);
});

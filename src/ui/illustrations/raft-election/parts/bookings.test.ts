import { expect, test } from "vitest";
import type { Hall } from "../../../../lessons/raft-election/pictures.ts";
import type { Traveler } from "../../kit/index.ts";
import { aboutBooking } from "./bookings.ts";

const hall: Hall = {
  servers: [],
  longest: 1,
  front: "tally",
  terms: {},
  acknowledgments: [],
  booked: "Rome",
  first: ["n3", "n4"],
  followed: "Lima",
};
const heartbeats = ["n3", "n5"].map((from, id): Traveler => ({
  id,
  from,
  to: "n4",
  fate: "flying",
  label: "heartbeat",
  value: undefined,
  progress: 0.5,
}));

test("a split hall shows the far side’s messages only after the partition heals", () => {
  expect(aboutBooking(heartbeats, hall, (_, to) => to === "n5")).toEqual([heartbeats[0]]);
  expect(aboutBooking(heartbeats, hall, () => false)).toEqual(heartbeats);
});

test("a split hall has no messages once its booking is confirmed", () => {
  expect(aboutBooking(heartbeats, { ...hall, booked: "Lima" }, () => false)).toEqual([]);
});

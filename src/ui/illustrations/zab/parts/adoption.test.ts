import { expect, test } from "vitest";
import { seatsAfter, TAKEOVERS } from "./adoption.ts";

test.each([
  { round: 0, adopted: "n1", seats: ["c1", "c2 c1", "c1 c2"] },
  { round: 0, adopted: "n2", seats: ["c1", "c2", "c1"] },
  { round: 0, adopted: "n3", seats: ["c1", "c2", "c1 c2"] },
  { round: 1, adopted: null, seats: ["c1", "c2", ""] },
  { round: 1, adopted: "n1", seats: ["c1", "c2 c1", ""] },
  { round: 1, adopted: "n2", seats: ["c1", "c2 c1", ""] },
  { round: 1, adopted: "n3", seats: ["c1", "c2", ""] },
  { round: 2, adopted: "n1", seats: ["c2", "c1", ""] },
  { round: 2, adopted: "n2", seats: ["c2", "c1 c2", ""] },
  { round: 2, adopted: "n3", seats: ["c2", "c1 c2", ""] },
])("adopting $adopted’s history in round $round seats $seats", ({ round, adopted, seats }) => {
  expect(seatsAfter(TAKEOVERS[round]!, adopted).map(({ owners }) => owners.join(" "))).toEqual(
    seats,
  );
});

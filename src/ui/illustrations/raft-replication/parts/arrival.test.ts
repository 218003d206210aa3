import { expect, test } from "vitest";
import type { TourClient } from "../../../../protocols/raft/tour.ts";
import { arrivalOf } from "./arrival.ts";

const client = (state: TourClient["state"], flewTo: string | null): TourClient => ({
  id: "c1",
  says: null,
  state,
  flewTo,
});
const arrivalWith = (...clients: TourClient[]) => arrivalOf({ show: "Oslo", clients });

test("no one arrives before a read returns", () => {
  expect(arrivalWith(client("served", null))).toBeNull();
  expect(arrivalOf({ show: null, clients: [client("idle", null)] })).toBeNull();
});

test("a flight to the wrong city outweighs a flight to the show", () => {
  const [right, wrong] = [client("served", "Oslo"), client("misled", "Rome")];
  expect(arrivalWith(right)).toMatchObject({ city: "Oslo", isAstray: false });
  expect(arrivalWith(right, wrong)).toMatchObject({ city: "Rome", isAstray: true });
});

test("a correct read isn’t a failure when the show moves later", () => {
  expect(arrivalWith(client("served", "Rome"))).toBeNull();
});

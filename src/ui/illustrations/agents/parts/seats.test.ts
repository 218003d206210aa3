/** Tests how ten diners stand for all of the menus. */
import { expect, test } from "vitest";
import { seatsOf } from "./seats.ts";

test.each([
  [33, 67, 0, "wwwwwwwrrr"],
  [94, 0, 6, "frrrrrrrrr"],
  [99, 1, 0, "wrrrrrrrrr"],
  [0, 0, 0, ""],
])("%i right, %i wrong, and %i failed menus are seated as “%s”", (right, wrong, failed, seats) => {
  const initials = seatsOf({ right, wrong, failed }).map((outcome) => outcome[0]);
  expect(initials.join("")).toBe(seats);
});

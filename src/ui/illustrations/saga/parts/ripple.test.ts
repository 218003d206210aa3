import { expect, test } from "vitest";
import { PARTIES, reactionTo, rippleOf } from "./ripple.ts";

test("only the reverse order, ending at the traveler, solves the puzzle", () => {
  const wirings = PARTIES.flatMap((car) =>
    PARTIES.flatMap((hotel) => PARTIES.map((flight) => ({ car, hotel, flight }))),
  );
  expect(wirings.filter((wiring) => rippleOf(wiring).isSolved)).toEqual([
    { car: "hotel", hotel: "flight", flight: "c1" },
  ]);
});

test.each([
  [{ car: "car", hotel: "flight", flight: "c1" }, "I paid $700"],
  [{ car: "flight", hotel: "flight", flight: "c1" }, "still pay $300"],
  [{ car: "hotel", hotel: "car", flight: "c1" }, "I paid $400"],
  [{ car: "flight", hotel: "c1", flight: "hotel" }, "in reverse order"],
  [{ car: "hotel", hotel: "flight", flight: "hotel" }, "No one told me"],
] as const)("with %o, the traveler says “%s”", (wiring, words) => {
  expect(reactionTo(rippleOf(wiring))).toContain(words);
});

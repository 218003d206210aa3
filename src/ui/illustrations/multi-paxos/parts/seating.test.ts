import { expect, test } from "vitest";
import { seatsOn } from "./seating.ts";

test.each([
  ["Alice", false, "empty"],
  ["Alice", true, "seated"],
  [null, false, "empty"],
  [null, true, "missing"],
])(
  "with %s on the chart and a confirmation of %s, the seat is %s",
  (passenger, isConfirmed, state) => {
    const chart = [{ seat: "12F", passenger }];
    expect(seatsOn({ chart }, [{ id: "c1", name: "Alice", isConfirmed }])).toMatchObject([
      { state },
    ]);
  },
);

import { expect, test } from "vitest";
import { waitFor } from "./waits.ts";

const trips = {
  client: 40_000,
  replicas: [
    { id: "n2", time: 300_000 },
    { id: "n3", time: 100_000 },
  ],
};

test("a request waits for its coordinator and for the farthest of the nearest replicas", () => {
  expect([1, 2, 3].map((size) => waitFor(trips, size).sum)).toEqual([
    "0.04 s",
    "0.04 + 0.1 = 0.14 s",
    "0.04 + 0.3 = 0.34 s",
  ]);
});

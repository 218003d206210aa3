import { expect, test } from "vitest";
import { DELIVERIES, isGenuine, gameAfter, ORIGINALS } from "./deliveries.ts";

test("a hash matches exactly when the chunk is the publisher’s", () => {
  for (const delivery of DELIVERIES)
    expect(isGenuine(delivery)).toBe(delivery.contents === ORIGINALS[delivery.chunk]);
});

test("keeping only the genuine chunks completes the file", () => {
  expect(gameAfter(DELIVERIES.map(isGenuine))).toMatchObject({ state: "solved", kept: [6, 7, 8] });
});

test.each([
  [[], "playing", "Bob"],
  [[true, true], "ruined", "Carol"],
  [[true, false, false], "wasted", "Stranger"],
])("after the choices %j, the state is %s", (choices, state, sender) => {
  expect(gameAfter(choices)).toMatchObject({ state, delivery: { sender } });
});

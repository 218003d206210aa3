/** Tests the pictures' facts at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["1-bids", 1.8, "bids", "contractors.2", expect.objectContaining({ bid: 3, isHired: true })],
  ["3-twice", 8, "bill", "charges.length", 2],
  ["3-once", 8, "bill", "charges.length", 1],
  ["4-silence", 4.3, "bills", "heard", "working"],
  ["5-two-ends", 3.55, "race", "reported", ["canceled", "completed"]],
  ["6-one-mistake", 4, "menu", "dishes.12.result", "wrong"],
])("%s at %d s: the picture “%s” has the right %s", (run, time, id, path, value) => {
  expect(figureOf(play(scenario, `${run}.txt`, time), id)).toHaveProperty(`facts.${path}`, value);
});

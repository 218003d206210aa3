/** Tests what the figures show at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("retries raise the server’s load to 120%", () => {
  const figure = figureOf(play(scenario, "6-one-retry.txt", 603), "server");
  expect(figure).toHaveProperty("bars.1.text", "120%");
});

test("the lost response stays in the picture after the retry", () => {
  const figure = figureOf(play(scenario, "3-response-lost.txt", 5), "office");
  expect(figure).toHaveProperty("facts.customers.0.trips.1.isLost", true);
});

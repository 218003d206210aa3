/** Tests what the close-ups show at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["1-one-call", 1.3, "layers", "rows.0.cards.2", { state: "current" }],
  ["2-request-lost", 2.9, "screen", "rows.0.cards.1", { value: "$0" }],
  ["3-response-lost", 5, "screen", "rows.0.cards.1", { value: "$24", stamp: "paid twice" }],
  ["4-three-calls", 3, "time-spent", "rows.0.cards.2", { value: "1.6 s" }],
  ["5-late", 161, "calls", "rows.0.cards.0", { title: "10 gave up" }],
  ["3-response-lost", 5, "order-numbers", "rows.0.cards.2", { value: "$24" }],
  ["3-response-lost", 5, "order-numbers", "rows.1.cards.2", { value: "$12" }],
  ["6-one-retry", 65, "calls", "rows.0.cards.0", { title: "0 gave up, 3 paid twice" }],
  ["6-one-retry", 603, "loop", "rows.1.cards.0", { value: "120%" }],
  ["6-challenge", 1, "backoff", "rows.1.cards.0", { value: "4 retries" }],
  ["6-one-retry", 603, "line", "rows.0.cards.0.tokens", { length: 181 }],
  ["6-one-retry", 603, "server", "bars.1", { text: "120%" }],
])("%s at %d s: the close-up “%s” has the right verdict", (run, time, id, path, part) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), id);
  expect(figure).toHaveProperty(path, expect.objectContaining(part));
});

/** Tests the metric values that decide what the lab's explanation pane says. */
import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["seed 1", "alerts", 1],
  ["at 1s set culprit cart", "alerts", 0],
  ["at 1s set culprit cart", "fixed", 1],
  ["at 1s set culprit web", "fixed", 0],
  ["at 1s set culprit web", "only-bug", 1],
  ["at 1s set culprit cart", "only-bug", 0],
  ["at 1s cut cart-db", "only-bug", 0],
  ["at 1s cut db-ops", "unheard", 1],
  ["at 1s crash ops", "unheard", 5],
  ["at 1s crash web", "front-down", 1],
])("after “%s,” the metric value “%s” is %d", (script, id, value) => {
  expect(metricValueOf(play(scenario, script, 15), id).value).toBe(value);
});

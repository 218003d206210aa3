/** Tests the metric values that decide what the lab's explanation pane says. */
import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["at 1s crash n1", "sequencers", 0],
  ["at 1s crash n2", "sequencers", 1],
])("after “%s,” the metric value “%s” is %d", (script, id, value) => {
  expect(metricValueOf(play(scenario, script, 2), id).value).toBe(value);
});

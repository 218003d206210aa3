/** Tests the metric values that decide what the lab's explanation pane says. */
import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["at 1s crash s1; at 1s crash s3", "lost-shards", 0],
  ["at 1s crash s2; at 1s crash s3", "lost-shards", 1],
  ["at 1s crash s4; at 1s cut root-s1", "lost-shards", 1],
])("after “%s,” the metric value “%s” is %d", (script, id, value) => {
  expect(metricValueOf(play(scenario, script, 2), id).value).toBe(value);
});

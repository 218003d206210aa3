import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Party } from "../../../../lessons/consistency-models/illustrations.ts";
import { scenario } from "../../../../lessons/consistency-models/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import { reactionOf, withWait } from "./reaction.ts";

test.each([
  ["sequential", "Read Pie\nin 0.10 s", "happy"],
  ["strong", "Read Pie\nin 0.54 s", "worried"],
])("Carol says how long she waited for the %s store's menu", (store, text, mood) => {
  const script = [
    `set store ${store}`,
    "set workload off",
    "latency all 50ms",
    "latency n1-n3 220ms",
    "at 1s client c2 write y Pie",
    "at 2s client c3 read y",
  ].join("; ");
  const { facts } = figureOf(play(scenario, script, 3), "party") as Illustration<Party>;
  const usual = reactionOf("c3", facts.requests, false);
  expect(withWait(usual, "c3", facts.requests)).toMatchObject({ text, mood });
});

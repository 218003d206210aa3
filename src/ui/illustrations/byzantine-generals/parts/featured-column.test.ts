import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/byzantine-generals/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Reports } from "../../../../protocols/byzantine-generals/siege.ts";
import { featuredColumn } from "./featured-column.ts";

const reportsAt = (run: string, seconds: number) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), "tree") as Illustration<Reports>).facts;

test("the narration features Fay while the army wins, and Dana while it splits", () => {
  const [seven, six] = [reportsAt("5-seven", 4), reportsAt("5-six", 4)];
  expect([featuredColumn(seven, false), seven.army.outcome]).toEqual(["g6", "victory"]);
  expect([featuredColumn(six, false), six.army.outcome]).toEqual(["g4", "split"]);
});

test("the role-play features Beth only while hers is the one complete column", () => {
  const columns = [2.7, 3.4, 3.6].map((at) =>
    featuredColumn(reportsAt("5-you-are-adam", at), true),
  );
  expect(columns).toEqual([undefined, "g2", undefined]);
});

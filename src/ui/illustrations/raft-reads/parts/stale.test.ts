import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Airport } from "../../../../lessons/raft-reads/illustrations.ts";
import { scenario } from "../../../../lessons/raft-reads/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import { isDeposed, isWithheld, silenceAt } from "./stale.ts";

test.each([
  ["2-a-leader-too-many.txt", 8.55, false],
  ["4-no-answer.txt", 7.865, false],
  ["4-no-answer.txt", 8.55, true],
])("in %s at %d s, whether A has withheld a stale answer is %s", (run, time, expected) => {
  const { facts } = figureOf(play(scenario, run, time), "airport") as Illustration<Airport>;
  expect(isWithheld(facts.desks[0]!, facts)).toBe(expected);
});

test.each([
  [3.95, []],
  [8.55, ["n1"]],
])("at %d s, the leaders that have been replaced are %j", (time, expected) => {
  const run = play(scenario, "2-a-leader-too-many.txt", time);
  const { facts } = figureOf(run, "airport") as Illustration<Airport>;
  const leaders = facts.desks.filter(({ role }) => role === "leader");
  expect(leaders).toHaveLength(expected.length + 1);
  expect(leaders.filter((desk) => isDeposed(desk, facts)).map(({ id }) => id)).toEqual(expected);
});

test("the silence counts from the latest heartbeat, and only while the leader is down", () => {
  const run = play(scenario, "6-a-promise.txt", 4.19);
  const { facts } = figureOf(run, "airport") as Illustration<Airport>;
  expect(silenceAt(5e6, facts)).toBeNull();
  const desks: Airport["desks"] = facts.desks.map((desk, i) =>
    i === 0
      ? { ...desk, role: "down" as const, timer: null }
      : { ...desk, timer: { ends: (3 + i) * 1e6, length: 3e6 } },
  );
  expect(silenceAt(5e6, { ...facts, desks })).toBe(3e6);
  const electing = desks.with(2, { ...desks[2]!, timer: null });
  expect(silenceAt(5e6, { ...facts, desks: electing })).toBeNull();
});

import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const progressAfter = (script: string, seconds: number) =>
  resultOf(play(scenario, script, seconds), "clients-served");

test.each([4, 9])("%i servers survive the loss of a minority, but not of one more", (size) => {
  const crash = (count: number) =>
    [
      `set servers ${size}`,
      ...Array.from({ length: count }, (_, i) => `at 2s crash n${i + 1}`),
    ].join("; ");
  const minority = (size - 1) >> 1;
  const { world } = play(scenario, crash(minority), 30);
  expect(world.results.at(-1)!.verdict).toBe("holds");
  expect(world.activity.success).toBeGreaterThan(world.time - 8_000_000);
  expect(progressAfter(crash(minority + 1), 5).reason).toContain(
    `can’t reach ${size - minority} healthy`,
  );
});

test.each([
  "at 5s cut n1>n3; at 5s cut n2>n3",
  "at 0s fire n3 electionTimeout; at 5s cut n1>n3; at 5s cut n2>n3; at 5s cut c1>n3; at 5s cut c2>n3",
])("a leader that can send but not receive is replaced for good: %s", (script) => {
  const run = play(scenario, script, 25);
  const leaders = () =>
    run.world.nodes
      .filter(({ stateName }) => stateName.startsWith("leader"))
      .map(({ spec }) => spec.id);
  const elected = leaders();
  expect(elected).toEqual([expect.stringMatching(/n[12]/)]);
  const settled = run.trace.last;
  run.seek(90_000_000);
  const later = run.events(settled, run.trace.last);
  expect(later.filter(({ type, data }) => type === "log" && data.name === "leading")).toEqual([]);
  expect(
    later.filter(({ type, data }) => type === "return" && data.outcome === "ok").length,
  ).toBeGreaterThan(60);
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});

test("the quorum can be any size up to the number of servers", () => {
  expect(progressAfter("set servers 7; set quorum 3", 10).verdict).toBe("holds");
  expect(() => play(scenario, "set quorum 4", 0)).toThrow("at most 3");
});

const LOADED =
  "set workload off; latency all 10ms; at 0s fire n1 electionTimeout; at 0.1s set load 30";

test("rate × timeout is withdrawn when a gap outlasts one resend", () => {
  expect(figureOf(play(scenario, LOADED, 1), "gap")).toMatchObject({
    rows: [{ cells: [{}, { text: "15" }] }],
  });
  expect(
    figureOf(play(scenario, `${LOADED}; at 1s loss all 100%; at 2.2s loss all 0%`, 3), "gap"),
  ).toMatchObject({
    rows: [{ cells: [{}, null] }],
    note: expect.stringContaining("more than one resend"),
  });
});

test("the gap's numbers go stale when a majority is down", () => {
  const run = play(scenario, `${LOADED}; at 1s crash n2; at 1s crash n3`, 8);
  expect(metricValueOf(run, "most").stale).toBe(true);
});

test("the drill's formula needs one loss rate for all of the counted crashes", () => {
  const drill = "set workload off; set drill on; loss all 10%";
  expect(figureOf(play(scenario, drill, 30), "drill")).not.toHaveProperty("note");
  expect(figureOf(play(scenario, `${drill}; at 30s loss all 30%`, 30.1), "drill")).toBe(null);
  expect(
    figureOf(play(scenario, `${drill}; at 10s cut n1-n2; at 11s heal`, 30), "drill"),
  ).toHaveProperty("note");
});

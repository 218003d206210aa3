/** Tests that the dashboard reveals every hidden fault, and that the drawing of the services doesn't. */
import { describe, expect, test } from "vitest";
import { MILLISECOND, SECOND, type LessonScenario, type Table, type Waterfall } from "#sdk";
import type { Log } from "../../sdk/view/figure.ts";
import { formatEvent } from "../../sdk/view/run-text.ts";
import type { Run } from "../../sim/run.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";
import { faultOf, SERVICES } from "../../protocols/observability/shop.ts";
import { renderers } from "../../protocols/observability/view.ts";

const played = (seed: number, seconds: number, ...lines: string[]) =>
  play(scenario, [`seed ${seed}`, ...lines].join("; "), seconds);

const logsNamed = (run: Run<LessonScenario>, kind: string) =>
  run
    .events(1, run.trace.last)
    .filter((event) => event.type === kind)
    .map((event) => formatEvent(event, run.scenario));

/** Returns the service that the waterfall of a bad order points to, using the method that the lesson teaches. */
function suspectIn(run: Run<LessonScenario>): string {
  const { spans } = figureOf(run, "bad") as Waterfall;
  return spans.findLast(({ failed, duration }) => failed || duration > 700 * MILLISECOND)!.label;
}

const shown = ({ world }: Run<LessonScenario>) =>
  SERVICES.map((id) => renderers.service.view(world.node(id).state, { id }));

describe.each(Array.from({ length: 12 }, (_, i) => i + 1))("seed %i", (seed) => {
  test("the waterfall leads to the culprit, and only its rollback ends the alert", () => {
    const [[suspect], [other]] = [faultOf(seed), faultOf(seed + 1)];
    const run = played(seed, 15.5, `at 1s set culprit ${other}`, `at 16s set culprit ${suspect}`);
    expect(suspectIn(run)).toBe(suspect);
    expect(run.world.node("ops").stateName).toBe("alerting");
    run.seek(28 * SECOND);
    expect(run.world.node("ops").stateName).toBe("quiet");
    expect(logsNamed(run, "remark").map((line) => line.split(":")[0])).toEqual([
      `${other} REMARK innocent`,
      `${suspect} REMARK culprit`,
    ]);
  });
});

test.each([1, 2, 3])("seed %i: once idle, a buggy service looks like a healthy one", (seed) => {
  expect(shown(played(seed, 12, "at 9s set workload off"))).toEqual(
    shown(played(seed, 0, "set fault none")),
  );
});

test("naming the culprit is only a guess until the collector has the trace of a bad order", () => {
  const run = played(21, 17, "set sampling 1%", "at 15.1s set culprit cart");
  expect(logsNamed(run, "remark")).toEqual([expect.stringContaining("cart REMARK lucky guess")]);
});

test("requests that arrive in the same instant get spans of their own", () => {
  const run = played(1, 4, "at 10ms pause cart", "at 1s resume cart");
  const spans = logsNamed(run, "log")
    .map((line) => /span=\d+/.exec(line)?.[0])
    .filter(Boolean);
  expect(new Set(spans).size).toBe(spans.length);
});

test("without db's reports, a slow db looks like a slow cart", () => {
  expect(suspectIn(played(4, 15.5, "at 1s cut db-ops"))).toBe("cart");
});

test.each(["bank -60s", "web +60s"])("the clock %s does not hide bank's log lines", (clock) => {
  const { lines } = figureOf(played(26, 25.1, `clock ${clock}`), "logs") as Log;
  expect(lines.map(({ node }) => node)).toContain("bank");
});

test("the log shows a failing database's own error", () => {
  const { lines } = figureOf(played(12, 15.1), "logs") as Log;
  expect(lines).toContainEqual(expect.objectContaining({ node: "db", level: "error" }));
});

describe("the exercises' solutions show what their tasks ask for", () => {
  const oneOrderWith = (action: string) =>
    played(1, 5, "set fault none", "set workload off", action, "at 1.1s client c1 order");

  test("a slow link to the database gives Cart the most self time", () => {
    const run = oneOrderWith("at 1.05s latency cart>db 1s");
    expect(figureOf(run, "self-time")).toHaveProperty(
      "facts.evidence.timelines.0.tracks.1",
      expect.objectContaining({
        service: "cart",
        selfMs: expect.toSatisfy((ms: number) => ms > 1_000),
      }),
    );
  });

  test("a cut link to the database makes Cart and Web log errors", () => {
    const { lines } = figureOf(oneOrderWith("at 1.05s cut cart-db"), "logs") as Log;
    expect(lines).toMatchObject([
      { node: "cart", text: "db timed out" },
      { node: "web", text: "call to cart failed" },
    ]);
  });
});

describe("the figures show the numbers that the lesson quotes", () => {
  test.each([
    ["2-slow", 4.1, "metrics", ["calls 8 8 8", "errors 0 0 0", "slow 0", "mean ms 626 204 63"]],
    ["2-slow", 15.1, "metrics", ["calls 16", "errors 0", "slow 4", "mean ms 827 402 249"]],
    ["5-errors", 15.1, "metrics", ["calls 20 22 22 20 20", "errors 7 0 0 7 7"]],
    ["7-five-coins", 190.1, "sampling", ["at least one 22 = 5.5%", "all five 0 ="]],
    ["7-one-coin", 190.1, "sampling", ["all five 4 = 1%"]],
    ["8-case", 15.1, "metrics", ["calls 17 17 43"]],
  ])("%s at %d s: %s", (name, seconds, id, quoted) => {
    const { rows } = figureOf(play(scenario, `${name}.txt`, seconds), id) as Table;
    const lines = rows.map(({ label, cells }) => [label, ...cells.map((it) => it!.text)].join(" "));
    for (const line of quoted) expect(lines).toContainEqual(expect.stringMatching(line));
  });

  test.each([
    ["bad", [1407, 1007, 852, 197, 73]],
    ["good", [652, 217, 59, 215, 74]],
  ])("the %s order of scene 4, in ms", (id, quoted) => {
    const { spans } = figureOf(play(scenario, "2-slow.txt", 15.1), id) as Waterfall;
    expect(spans.map(({ duration }) => duration / MILLISECOND)).toEqual(quoted);
  });
});

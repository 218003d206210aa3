/** Tests the evidence on the collector's board at the lesson's decisive moments. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Shop } from "../../protocols/observability/evidence.ts";
import type { Bedroom, CaseBoard, Darkroom } from "../../protocols/observability/rooms.ts";
import { figureOf, metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["2-slow", 15.1, "budget", "rate", 25],
  ["6-page-4", 15.1, "bad-trace", "timelines.0.isReplacement", false],
  ["6-page-4", 19.1, "bad-trace", "timelines.0.isReplacement", true],
  ["2-slow", 15.1, "self-time", "timelines.0.tracks.2.selfMs", 852],
  ["5-errors", 15.1, "errors", "counts", [7, 0, 0, 7, 7]],
  ["8-case", 15.1, "calls", "counts.2", 43],
  ["6-no-context", 2.02, "pieces", "incoming.length", 5],
  ["1-one-order", 2.02, "pieces", "incoming.4.id", "#d4ac"],
  ["6-no-context", 2.1, "pieces", "traces.4.tracks.length", 1],
  ["1-one-order", 2.1, "pieces", "traces.0.tracks.length", 5],
])("%s at %d s: the picture “%s” has the right %s", (run, time, id, path, value) => {
  expect(figureOf(play(scenario, `${run}.txt`, time), id)).toHaveProperty(
    `facts.evidence.${path}`,
    value,
  );
});

const factsOf = <Facts>(run: string, time: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, time), id) as Illustration<Facts>).facts;

test.each([
  ["2-slow", 15.1, "sli", "failed", 0],
  ["5-errors", 15.1, "sli", "failed", 7],
  ["2-slow", 15.1, "order-times", "durations.mean", 827],
  ["2-slow", 26.1, "sli", "rolledBack", "db"],
  ["2-slow", 15.1, "sli", "rolledBackAt", null],
  ["2-slow", 26.1, "sli", "rolledBackAt", 15.2],
])("%s at %d s: the bedroom's screen “%s” has the right %s", (run, time, id, path, value) => {
  expect(factsOf(run, time, id)).toHaveProperty(path, value);
});

test.each([
  [4.1, 1],
  [15.1, 0.75],
  [26.1, 1],
])("at %d s, the metric's line ends at %d", (time, good) => {
  expect(factsOf<Bedroom>("2-slow", time, "sli").history.at(-1)?.good).toBe(good);
});

test.each([
  [1.05, {}],
  [1.35, { web: "waiting", cart: "waiting", db: "working" }],
  [1.53, { web: "waiting", pay: "working" }],
  [1.9, {}],
])("at %d s, only the deepest busy service works, and its callers wait", (time, activities) => {
  expect(factsOf<Shop>("1-one-order", time, "reports").activities).toEqual(activities);
});

test("the first order's span IDs differ, and each parent ID is the caller's span ID", () => {
  const { evidence } = factsOf<Shop>("1-one-order", 2.1, "spans");
  const tracks = evidence.type === "notes" ? evidence.tracks : [];
  expect(new Set(tracks.map(({ spanId }) => spanId)).size).toBe(5);
  expect(
    tracks.map(({ parentId }) => tracks.find(({ spanId }) => spanId === parentId)?.service),
  ).toEqual([undefined, "web", "cart", "web", "pay"]);
});

test("every failed order on the case board leads to Bank's log line", () => {
  const { orders } = factsOf<CaseBoard>("5-errors", 15.1, "open-case");
  const failed = orders.filter(({ outcome }) => outcome === "failed");
  expect(failed).toHaveLength(7);
  for (const { tracks, lines } of failed) {
    expect(tracks.filter((one) => one.failed).map(({ service }) => service)).toEqual([
      "web",
      "pay",
      "bank",
    ]);
    expect(lines.filter(({ isCause }) => isCause)).toMatchObject([{ service: "bank" }]);
  }
});

test("with independent sampling, each service keeps a few spans, and each photo has one strip", () => {
  const { services, traces } = factsOf<Darkroom>("7-five-coins", 190.1, "photos");
  expect(services.map(({ kept }) => kept)).toEqual([4, 4, 3, 6, 6]);
  expect(services[0]!.made).toBe(401);
  expect(traces.slice(-5).map(({ spans }) => spans.length)).toEqual([1, 1, 1, 1, 1]);
});

test.each([
  ["set fault none", "timelines.0.kind", "good"],
  ["seed 1", "timelines.0.kind", "bad"],
  ["at 8s crash ops", "type", "none"],
  ["at 8s crash web", "type", "none"],
])("after “%s,” the lab's evidence has the %s “%s”", (script, path, value) => {
  expect(figureOf(play(scenario, script, 20), "free-play")).toHaveProperty(
    `facts.evidence.${path}`,
    value,
  );
});

test.each([
  ["1-one-order", null, null],
  ["6-page-1", "pay", "pay"],
  ["6-page-4-cart", "db", "cart"],
])("in %s, the bug is in %s, and %s is rolled back", (run, buggy, rolledBack) => {
  expect(figureOf(play(scenario, `${run}.txt`, 16), "bad-trace")).toMatchObject({
    facts: { buggy, rolledBack },
  });
});

test.each([
  ["6-page-1", 15.1, 24.1],
  ["6-page-1-web", 15.1, 24.1],
  ["6-page-2", 15.1, 24.1],
  ["6-page-3", 15.1, 24.1],
  ["6-page-4-cart", 15.1, 24.1],
  ["6-page-4", 15.1, 16.1],
  ["6-page-4", 19.1, 29.1],
  ["8-case-solved", 20.1, 31.1],
  ["8-case-db", 20.1, 28.1],
])("in %s, the trace from the choice at %d s is still on the board at %d s", (run, from, to) => {
  const evidenceAt = (time: number) =>
    (figureOf(play(scenario, `${run}.txt`, time), "bad-trace") as Illustration<Shop>).facts
      .evidence;
  expect(evidenceAt(to)).toEqual(evidenceAt(from));
});

test.each([
  ["1-one-order", 2.02, 0],
  ["1-one-order", 2.1, 1],
  ["6-no-context", 2.1, 0],
])("%s at %d s: the collector has %d complete traces", (run, time, count) => {
  expect(metricValueOf(play(scenario, `${run}.txt`, time), "collected").value).toBe(count);
});

test.each([
  ["40ms", "cart"],
  ["1500ms", "web"],
])("with a slow call from Cart and a call of %s from Web, the trace blames %s", (latency, id) => {
  const script = `set fault none; set workload off; latency cart>db 1s; at 1s latency web>pay 3s; at 1.05s latency web>pay ${latency}; at 1.1s client c1 order`;
  expect(play(scenario, script, 6).world.node(id).annotation).toBe("blamed");
});

test("the parallel calls take as long as they did in the trace", () => {
  expect(figureOf(play(scenario, "1-one-order.txt", 2.1), "parallel")).toHaveProperty("facts", {
    cart: 205,
    pay: 176,
  });
});

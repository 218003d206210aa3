/** Tests what the pictures show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Street } from "../../protocols/two-phase-commit/street.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = (run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration).facts;

test.each([
  ["4-blocked", ["started"]],
  ["4-logged-commit", ["started", "commit"]],
])("in %s, the shops look the same, and the coordinator’s log is %j", (run, log) => {
  const shop = { state: "in doubt", lock: "Monday", record: "voted yes" };
  expect(factsAt(run, 2.3, "worlds")).toMatchObject({
    log,
    isDown: true,
    shops: [shop, shop, shop],
  });
});

test.each([
  ["6-time-out", true],
  ["6-wait", false],
])("in %s, whether the cake and the band are missing is %s", (run, isMissing) => {
  expect(factsAt(run, 4.2, "street")).toMatchObject({
    shops: [{ state: "committed" }, { isMissing }, { isMissing }],
  });
});

test.each([
  [1.35, false],
  [1.45, true],
])(
  "at %s s, whether the careless coordinator’s party lacks its cake is %s",
  (seconds, isMissing) => {
    expect(factsAt("1-no-cake", seconds, "street")).toMatchObject({
      isCareless: true,
      shops: [{}, { isMissing }, {}],
    });
  },
);

test.each([
  ["6-wait", "Booking the party"],
  ["6-time-out", "Broken rule: shops give up after a timeout"],
])("in %s, the street’s title is “%s”", (run, title) => {
  expect(figureOf(play(scenario, `${run}.txt`, 1), "street")).toMatchObject({ title });
});

test("each lock is held until the coordinator is back", () => {
  const lock = { kind: "lock", from: 1_200_000, to: 2_950_000 };
  expect(factsAt("5-no-record", 3.3, "lock-times")).toMatchObject({
    periods: [lock, lock, lock, { kind: "down", node: "tm" }],
    decision: { text: "abort" },
  });
});

test.each([
  ["6-time-out", 2_200_000],
  ["6-wait", expect.toSatisfy((time: number) => time > 3_000_000)],
])("in %s, the picture has the partition and the end of the bakery’s lock", (run, to) => {
  const partition = { from: 1_320_000, to: 3_000_000 };
  const facts = factsAt(run, 4.2, "waiting");
  expect(facts).toMatchObject({ locked: { p1: { to: 1_400_000 }, p2: { from: 1_200_000, to } } });
  expect(facts).toHaveProperty("cutOff", { p2: partition, p3: partition });
});

test("the street remembers a crash after the restart", () => {
  expect(factsAt("3-a-yes-binds", 2, "street")).toMatchObject({ crashed: ["p3"] });
});

/** Returns the lab's facts at every tenth of a second. */
function streetsOf(script: string): Street[] {
  const run = play(scenario, script, 0);
  return Array.from({ length: 120 }, (_, i) => {
    run.seek(i * 100_000);
    return (figureOf(run, "lab-street") as Illustration<Street>).facts;
  });
}

test("in the lab, no shop is missing from a commit without a fault, and every lock is shown", () => {
  for (const { shops } of streetsOf("set workload busy"))
    for (const { isMissing, lock, locks } of shops)
      expect([isMissing, lock !== null]).toEqual([false, locks > 0]);
});

test("in the lab, a shop that gives up is missing from the commit", () => {
  expect(factsAt("6-time-out", 4.2, "lab-street")).toMatchObject({
    shops: [{ isMissing: false }, { isMissing: true }, { isMissing: true }],
  });
});

test("the canvas names the transactions when the coordinator and a shop show different ones", () => {
  const script = [
    "set workload off; latency all 100ms",
    "at 1s client c1 book mon; at 1.05s client c2 book mon; at 1.32s crash tm",
  ];
  const { world } = play(scenario, script.join("; "), 2);
  const [coordinator, hall] = [world.node("tm"), world.node("p1")];
  expect(scenario.renderers["coordinator"]!.down(coordinator.disk)).toMatchObject({
    rows: [{ text: "T1: started" }, { text: "T1: commit" }],
  });
  expect(scenario.renderers["participant"]!.view(hall.state, hall.spec)).toMatchObject({
    caption: "transaction T2",
    photos: [{ label: "aborted" }],
  });
});

test("only the shops that voted yes have that record before their abort", () => {
  const shops = [false, true, true].map((hasLoggedYes) => ({ record: "abort", hasLoggedYes }));
  expect(factsAt("2-one-no", 1.9, "street")).toMatchObject({ shops });
});

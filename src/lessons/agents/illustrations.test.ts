/** Tests the pictures' facts at the lesson's decisive moments. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Restaurant } from "../../protocols/agents/restaurant.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["6-one-mistake", 1, "lengths", "steps.19.chance", expect.closeTo(0.36)],
  ["7-corrected", 1, "lengths", "steps.19.chance", expect.closeTo(0.95)],
  ["1-bids", 1.8, "bids", "contractors.2", expect.objectContaining({ bid: 3, isHired: true })],
  ["3-twice", 8, "bill", "charges.length", 2],
  ["3-once", 8, "bill", "charges.length", 1],
  ["3-once", 8, "bill", "copies", 2],
  ["3-once", 8, "bill", "isRecognized", true],
  ["5-you-are-bolt", 4.66, "life-cycle", "isRecognized", false],
  ["4-challenge", 4, "bills", "charges.0.price", 3],
  ["7-corrected", 4, "menu", "isChecked", true],
  ["4-silence", 4.3, "bills", "heard", "working"],
  ["4-agent-crash", 4.5, "disks", "heard", "failed"],
  ["4-manager-crash", 3.6, "disks", "contract", { job: 1, agent: "b1", number: "1" }],
  ["4-manager-crash", 4.05, "disks", "heard", null],
  ["5-two-ends", 3.55, "race", "reported", ["canceled", "completed"]],
  ["6-one-mistake", 4, "menu", "dishes.12.result", "wrong"],
])("%s at %d s: the picture “%s” has the right %s", (run, time, id, path, value) => {
  expect(figureOf(play(scenario, `${run}.txt`, time), id)).toHaveProperty(`facts.${path}`, value);
});

const labAt = (script: string, seconds: number) =>
  (figureOf(play(scenario, script, seconds), "free-play") as Illustration<Restaurant>).facts;

test("a long menu is open at the page with the latest step", () => {
  const script = "set workload off; set steps 50; set accuracy 100%; at 1s client c1 delegate";
  expect(labAt(script, 8)).toMatchObject({ page: { first: 40 }, dishes: { length: 10 } });
});

test("the lab shows no finished tasks from earlier jobs", () => {
  const { contractors, job } = labAt("seed 1", 20);
  const old = contractors.flatMap(({ tickets }) => tickets).filter((one) => one.job !== job);
  expect(old).toEqual([]);
});

test("the lab counts a job that was done twice", () => {
  expect(labAt("3-twice.txt", 8).repeats).toBe(1);
});

test("the winner of a second auction charges its second bid", () => {
  const script =
    "seed 1; set workload off; set accuracy 100%; rule one-award off; latency all 100ms; at 1s client c1 delegate; at 2.3s cut c1-a2; at 2.3s cut c1-b1";
  const billsAt = (seconds: number) => figureOf(play(scenario, script, seconds), "bills");
  expect(billsAt(2)).toHaveProperty("facts.contractors.0.bid", 8);
  expect(billsAt(9)).toHaveProperty("facts.contractors.0.bid", 9);
  expect(billsAt(9)).toHaveProperty("facts.charges", [
    { agent: "a2", number: "1", price: 6 },
    { agent: "a1", number: "1", price: 9 },
  ]);
});

test.each([
  ["3-twice", 1_700_000],
  ["4-silence", 2_200_000],
])("in %s, lost reports don’t end the silence", (run, since) => {
  expect(figureOf(play(scenario, `${run}.txt`, 3.5), "bill")).toHaveProperty(
    "facts.silentSince",
    since,
  );
});

test.each([
  ["3-twice", "bad"],
  ["3-once", "plain"],
])("in %s, the tone of the job count is %s", (run, tone) => {
  const { world } = play(scenario, `${run}.txt`, 8);
  const values = scenario.metrics.flatMap((metric, i) => metric.read(world.metrics[i], world));
  expect(values.find(({ id }) => id === "jobs")?.tone).toBe(tone);
});

test.each([
  ["3-twice", ["hire", "start", "timeout", "resend", "repeat"]],
  ["3-once", ["hire", "start", "timeout", "resend", "recognize"]],
  ["7-alice-rehires", ["hire", "start", "timeout", "replace", "repeat"]],
])("the story of %s is %j", (run, kinds) => {
  expect(figureOf(play(scenario, `${run}.txt`, 8), "tampering")).toMatchObject({
    facts: { story: kinds.map((kind) => ({ kind })) },
  });
});

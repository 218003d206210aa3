/** Tests the facts of the pictures at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Deliveries } from "../../protocols/message-queue/deliveries.ts";
import type { Mailroom } from "../../protocols/message-queue/mailroom.ts";
import type { Pressure } from "../../protocols/message-queue/pressure.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = <Facts = Mailroom>(run: string, seconds: number, id = "mailroom") =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Facts>).facts;

test("a lost ack gets Ann a second ticket", () => {
  expect(factsAt("4-ack-lost", 4.97).fans).toMatchObject([{ name: "Ann", tickets: 2 }]);
});

test("the same crash loses Ann's job only if the broker deletes it on delivery", () => {
  expect(factsAt("3-ack-first", 5.2, "crash").fans).toMatchObject([{ state: "lost" }]);
  expect(factsAt("3-ack-last", 1.6, "crash").fans).toMatchObject([{ state: "waiting" }]);
  expect(factsAt("3-ack-last", 5.2, "crash").fans).toMatchObject([{ tickets: 1 }]);
});

test("the broker has a job only once a send gets through", () => {
  expect(factsAt("1-challenge", 1.5).lastStored).toBeNull();
  expect(factsAt("1-challenge", 2.2).lastStored).toBe("p1.1");
});

test("a job that was deleted before the crash is lost", () => {
  expect(factsAt("3-ack-first", 1.6)).toMatchObject({ queue: [], fans: [{ state: "lost" }] });
});

test("Ann is overtaken once Ben gets his ticket", () => {
  expect(factsAt("2-worker-crashes", 2.5).fans[0]).toMatchObject({ isOvertaken: false });
  expect(factsAt("2-worker-crashes", 3.2).fans[0]).toMatchObject({ isOvertaken: true });
});

test("the sale admits 34 fans, and repeats no name", () => {
  const { fans, admitted } = factsAt("7-rush", 11.7);
  expect(admitted).toBe(34);
  expect(new Set(fans.map(({ name }) => name)).size).toBe(fans.length);
});

test("backpressure at least doubles the fans who get in", () => {
  expect(factsAt("7-rush", 12).admitted).toBeGreaterThan(2 * factsAt("7-no-bound", 12).admitted);
});

test("the first ack arrives 0.1 s after a timeout of 1 s", () => {
  expect(factsAt<Deliveries>("5-too-short", 2.22, "race").rounds[0]).toMatchObject({
    due: 2_100_000,
    acked: expect.closeTo(2_200_000, -3),
  });
});

const labAt = (script: string, seconds: number) =>
  figureOf(play(scenario, script, seconds), "free-play") as Illustration<Mailroom> | null;

test("the lab shows both websites without traffic, and no picture with six workers", () => {
  expect(labAt("set workload off", 1)?.facts.producers).toEqual(["p1", "p2"]);
  expect(labAt("set workers 6", 1)).toBeNull();
});

test("a worker that crashes while it's idle doesn't drop an old job again", () => {
  const script =
    "set workers 1; set workload off; at 1s client p1 send job; at 1.6s crash w1; at 2s restart w1; at 3s crash w1";
  expect(labAt(script, 1.8)?.facts.desks).toMatchObject([{ work: "dropped" }]);
  expect(labAt(script, 3.2)?.facts.desks).toMatchObject([{ work: "idle" }]);
});

test("the lab shows a job that was lost after a long wait in heavy traffic", () => {
  const script =
    "at 3s crash w1; at 4s set workload rush; at 11s rule ack-after-work off; at 13s crash w2";
  expect(labAt(script, 15)?.facts.fans.map(({ state }) => state)).toContain("lost");
});

test("the dead-letter queue appears once it holds a job", () => {
  expect(figureOf(play(scenario, "8-with-dlq.txt", 30), "untimed")).toMatchObject({
    facts: { dead: [{ tries: 3 }, { tries: 3 }], admitted: 1, hasTimers: false },
  });
});

test("a redelivery has its arrival time while it's still in flight", () => {
  const round = factsAt<Deliveries>("5-too-short", 2.15, "race").rounds[1];
  expect(round?.arrives).toBe(2_200_000);
  expect(round?.received).toBeUndefined();
});

test("the timeline lists the backup worker before it gets the job", () => {
  const { rounds, workers } = factsAt<Deliveries>("5-too-short", 1.5, "race");
  expect(rounds).toHaveLength(1);
  expect(workers).toContain("w2");
});

test("only the broker that has a dead-letter queue shows an empty one", () => {
  expect(factsAt("8-with-dlq", 4, "clog").dead).toEqual([]);
  expect(factsAt("6-without-end", 4, "clog").dead).toBeNull();
});

test("the picture knows whether the broker waits for an ack", () => {
  expect(factsAt("1-hand-over", 1).waitsForAck).toBe(true);
  expect(factsAt("3-ack-first", 1).waitsForAck).toBe(false);
});

test.each([
  ["1-hand-over", 1, "The queue keeps each job until its ack"],
  ["3-ack-first", 1, "The queue deletes each job on delivery"],
  ["6-without-end", 4, "The queue retries a failed job forever"],
  ["8-with-dlq", 30, "A job is set aside after three tries"],
  ["7-rush", 2, "The queue keeps each job until its ack"],
  ["7-rush", 6, "A full queue rejects new jobs"],
  ["7-no-bound", 4, "The queue accepts jobs even when full"],
  ["10-drops-the-oldest", 4.45, "A full queue drops its oldest ready job"],
])("the title of %s at %d s is “%s”", (run, seconds, title) => {
  expect(figureOf(play(scenario, `${run}.txt`, seconds), "mailroom")).toMatchObject({ title });
});

test.each([
  [5, 1],
  [6, 0],
])("a limit of %i rejects %i of the toy's burst", (capacity, rejections) => {
  const burst = [1, 1.25, 1.5]
    .map((at) => `at ${at}s client p1 send job; at ${at}s client p2 send job`)
    .join("; ");
  const script = `seed 4; set capacity ${capacity}; latency all 100ms; set workload off; ${burst}`;
  expect(figureOf(play(scenario, script, 10), "pressure")).toMatchObject({
    facts: { rejections, peak: capacity },
  });
});

test("a limit of four rejects the last two friends", () => {
  const { orders } = factsAt<Pressure>("9-toy-burst", 10, "pressure");
  expect(orders.map(({ wasRejected }) => wasRejected)).toEqual([
    false,
    false,
    false,
    false,
    true,
    true,
  ]);
});

test.each([
  [6, true],
  [7, false],
])("with a limit of %i, whether the rush's jobs finish in 2 s is %s", (capacity, isMet) => {
  const script = `seed 4; set capacity ${capacity}; latency all 100ms; set workload off; at 0.9s set workload rush`;
  const { facts } = figureOf(play(scenario, script, 10), "pressure") as Illustration<Pressure>;
  expect(facts.longestWait <= 2e6).toBe(isMet);
});

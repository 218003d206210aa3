/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("a lost ack leads to a second try and a second ticket", () => {
  const cards = [
    { title: "w1", emblem: "ticket", stamp: "time’s up" },
    { title: "w2", emblem: "ticket" },
    { stamp: "2 tickets" },
  ];
  expect(figureAt("4-ack-lost", 4.97, "deliveries")).toMatchObject({ rows: [{ cards }] });
});

test("the close-up stays with Ann's job while Ben's overtakes it", () => {
  expect(figureAt("2-worker-crashes", 3.5, "deliveries")).toMatchObject({
    rows: [
      {
        cards: [
          { emblem: "collision", stamp: "no ack" },
          { title: "Ann", stamp: "waiting" },
        ],
      },
    ],
  });
});

test("a job that was deleted before the crash is lost", () => {
  expect(figureAt("3-ack-first", 1.6, "fans")).toMatchObject({
    rows: [{ cards: [{ stamp: "no ticket" }] }],
  });
});

test("a job that was deleted on delivery has no timeout to count down", () => {
  expect(figureAt("3-ack-first", 5.4, "deliveries")).toMatchObject({
    rows: [{ cards: [{ emblem: "collision", stamp: "only copy" }, { stamp: "no ticket" }] }],
  });
});

test("the first two of three deliveries share a card", () => {
  expect(figureAt("6-poison", 10.15, "deliveries")).toMatchObject({
    rows: [{ cards: [{ tokens: [{}, {}] }, { stamp: "time’s up" }, { stamp: "DLQ" }] }],
  });
});

test.each([
  [4.15, { state: "open" }, { state: "open" }],
  [4.97, { stamp: "sneaks in" }, { stamp: "turned away" }],
])("at %d s, the door checks only the tickets that were sent", (seconds, byEmail, byOrder) => {
  expect(figureAt("4-ack-lost", seconds, "door")).toMatchObject({
    rows: [{ cards: [{}, byEmail] }, { cards: [{}, byOrder] }],
  });
});

test("backpressure at least doubles the tickets that are sent", () => {
  const sent = (run: string) =>
    Number.parseInt((figureAt(run, 12, "sale") as Cards).rows[0]!.cards[1]!.title!);
  expect(sent("7-rush")).toBeGreaterThan(2 * sent("7-no-bound"));
});

test.each([
  ["4-ack-lost", "ticket sent"],
  ["4-alike", "crashed"],
])("in %s, the worker's card says “%s,” but the broker sees only 3 s of silence", (run, value) => {
  expect(figureAt(run, 4.15, "blind-spot")).toMatchObject({
    rows: [{ cards: [{ value }, { value: "no ack", fields: [{ text: "3.0 s" }] }] }],
  });
});

test("the first ack arrives 0.1 s after a timeout of 1 s", () => {
  expect(figureAt("5-too-short", 2.22, "deadline")).toMatchObject({
    lines: [
      { spans: [{ to: 2_100_000 }] },
      { spans: [{}, {}, { text: "ack", to: expect.closeTo(2_200_000, -3) }] },
    ],
  });
});

/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

const cardsAt = (run: string, seconds: number, id: string) =>
  (figureAt(run, seconds, id) as Cards).rows[0]!.cards;

test("the server uploads 10 of the swarm's 32 chunks", () => {
  const [server, ...peers] = cardsAt("2-swarm", 12.3, "uplinks").map((card) =>
    Number.parseInt(card!.stamp!),
  );
  expect([server, peers.reduce((a, b) => a + b)]).toEqual([10, 22]);
});

test.each([
  [3.3, [{ title: "p2", stamp: "served" }]],
  [4.6, [{ title: "p1", stamp: "paid back" }]],
  [5.8, [{ title: "p2", value: "0", stamp: "lucky" }]],
])("Carol's pick at %d s", (seconds, picks) => {
  expect(
    cardsAt("7-partners", seconds, "partners").filter((card) => card!.stamp !== "choked"),
  ).toMatchObject(picks);
});

test("a flood's three hops reach 97 peers", () => {
  expect(cardsAt("5-hundred", 0, "flood").map((card) => card!.value)).toEqual([
    "+12",
    "+47",
    "+38",
  ]);
});

test("when Carol pays Alice back, only Alice has sent her anything", () => {
  const givers = cardsAt("7-partners", 4.6, "partners").filter((card) => card!.value !== "0");
  expect(givers).toMatchObject([{ title: "p1" }]);
});

test("a search asks one index, 97 flooded peers, or 7 peers of a DHT", () => {
  const counts = cardsAt("5-hundred", 0, "searches").map((card) => card!.tokens!.length);
  expect(counts).toEqual([1, 97, 7]);
});

test("after 20 seconds, the whole swarm celebrates, and no one that waits for the server does", () => {
  const done = (run: string) =>
    cardsAt(run, 20, "players")[0]!.tokens!.filter(({ emblem }) => emblem === "partying-face")
      .length;
  expect([done("5-toy-alone"), done("5-toy-swarm")]).toEqual([0, 4]);
});

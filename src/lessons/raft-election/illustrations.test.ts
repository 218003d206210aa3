import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import type { Hall } from "./pictures.ts";
import { scenario } from "./scenario.ts";

const hall = (id: string, run: string, seconds: number) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Hall>).facts;

test("a split vote leaves two ballots in each box", () => {
  const { servers } = hall("hall", "4-split-vote", 4.67);
  expect(servers.map(({ ballots }) => ballots.length)).toEqual([0, 2, 0, 2, 0]);
});

test("the rivals are the servers that run in the rigged election", () => {
  const { servers, rivals } = hall("rivals", "3-two-candidates", 1.5);
  expect(rivals).toEqual(servers.filter(({ role }) => role === "candidate").map(({ id }) => id));
});

test("a forgotten vote ends up in two boxes, and a saved one in only one", () => {
  const boxes = (run: string) =>
    hall("hall", run, 2.75).servers.filter(({ ballots }) => ballots.includes("n5"));
  expect(boxes("6-a-vote-is-forgotten")).toHaveLength(2);
  expect(boxes("6-a-vote-is-saved")).toHaveLength(1);
});

test("a vote that is only in memory never reaches the disk", () => {
  const { servers } = hall("storage", "6-a-vote-is-forgotten", 1.565);
  expect(servers[4]).toMatchObject({ vote: "n4", savedVote: null });
});

test("a booking that only a minority stores doesn’t move the band", () => {
  const { servers, booked } = hall("tour", "5-two-leaders", 5.2);
  expect(servers[2]!.log.at(-1)).toEqual({ index: 3, term: 1, city: "Lima" });
  expect(servers[2]!.commitIndex).toBe(2);
  expect(booked).not.toBe("Lima");
});

test("the old leader’s side goes back to Rome before Alice retries", () => {
  const { servers } = hall("tour", "5-two-leaders", 5.69);
  const cities = servers.slice(2, 4).map(({ log }) => log.flatMap(({ city }) => city ?? []));
  expect(cities).toEqual([["Rome"], ["Rome"]]);
});

test("replies count as acknowledgments only while they bring news of a booking", () => {
  expect(hall("tour", "6-a-vote-is-forgotten", 5.36).acknowledgments).toHaveLength(3);
  expect(hall("tour", "1-heartbeats", 3.95).acknowledgments).toEqual([]);
});

test("the old leader’s side erases its unconfirmed booking after the partition heals", () => {
  const picture = figureOf(play(scenario, "5-two-leaders.txt", 5.9), "split-tour");
  expect(picture).toMatchObject({ facts: { booked: "Rome", erased: { n3: "Lima", n4: "Lima" } } });
});

test("a leader is marked as deposed only just after it steps down", () => {
  const deposed = (id: string, run: string, times: number[]) =>
    times.map((seconds) => hall(id, run, seconds).deposed ?? null);
  expect(deposed("split-tour", "5-two-leaders", [4.87, 5.9, 7.3])).toEqual([null, "n3", null]);
  expect(deposed("logs", "7-back-with-a-higher-term", [7.9, 8.3, 10.03])).toEqual([
    null,
    "n3",
    null,
  ]);
});

test("a leader counts only the copies that it has heard about", () => {
  expect(hall("tour", "5-two-leaders", 5.2).servers[2]!.copies).toBe(2);
  expect(hall("tour", "8-a-deaf-leader", 6.32).servers[2]!.copies).toBe(1);
});

test("the outage lasts as long as the narration says", () => {
  const { from, to } = hall("outage", "7-back-with-a-higher-term", 10.03).outage!;
  expect(((to! - from) / 1e6).toFixed(1)).toBe("1.7");
});

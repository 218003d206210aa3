import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;
const stamps = ({ rows }: Cards) => rows.flatMap(({ cards }) => cards.map((card) => card?.stamp));

test("the front row shows an empty seat and a seat that was sold twice", () => {
  expect(closeUp("front-row", "1-gaps-allowed", 3.97).rows[0]!.cards).toMatchObject([
    { severity: "bad" },
    { severity: "good" },
    { stamp: "free" },
  ]);
  expect(stamps(closeUp("front-row", "4-own-history", 4.02))[0]).toBe("sold twice");
});

test("a takeover goes through three phases, unless one is turned off", () => {
  expect(stamps(closeUp("takeover", "4-discovery", 3.3))).toEqual(["done", "now", undefined]);
  expect(stamps(closeUp("takeover", "5-no-sync", 3.98))).toEqual(["done", "skipped", "now"]);
});

test("the lowest ticket holds the lock", () => {
  expect(closeUp("lock", "2-broadcast", 1.29).rows[0]!.cards[0]).toMatchObject({
    tokens: [{ text: "c1" }],
    stamp: "holds it",
  });
});

test("a lost proposal leaves a gap only if gaps are allowed", () => {
  const severities = (script: string) =>
    closeUp("histories", script, 3.1).rows[0]!.cards.map((card) => card?.severity);
  expect(stamps(closeUp("histories", "3-toy-gaps", 3.1))[2]).toBe("missed seat 2");
  expect(severities("3-toy-gaps")[2]).toBe("bad");
  expect(severities("3-toy-no-gaps")[2]).toBe("warning");
});

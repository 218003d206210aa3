import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;
const stamps = ({ rows }: Cards) => rows.flatMap(({ cards }) => cards.map((card) => card?.stamp));

test("D counts only the prepares that match what the primary told it", () => {
  expect(stamps(closeUp("ladder", "1-three-phases", 1.5))).toEqual([undefined, "enough", "enough"]);
  expect(stamps(closeUp("ladder", "3-two-orders", 1.41))).toEqual([undefined, "1 of 2", "0 of 3"]);
});

test("only D’s envelopes put Rome first", () => {
  const { cards } = closeUp("envelopes", "1-trust-the-primary", 1.15).rows[0]!;
  expect(cards.map((card) => card!.tokens![0]!.text)).toEqual(["#1 Oslo", "#1 Oslo", "#1 Rome"]);
});

test("a forged order is rejected only if signatures are on", () => {
  expect(closeUp("forgery", "6-oral", 1.41).rows[0]!.cards[0]).toMatchObject({
    value: "Atlantis",
    stamp: "believed",
  });
  expect(stamps(closeUp("forgery", "6-signed", 1.25))[0]).toBe("rejected");
  expect(closeUp("forgery", "6-certificate", 3.15).rows[0]!.cards[0]).toMatchObject({
    title: "r0’s certificate",
    value: "Rome",
    stamp: "rejected",
  });
});

test("a stable checkpoint replaces the log", () => {
  expect(stamps(closeUp("checkpoint", "7-checkpoint", 3.02))).toEqual(["empty", "stable"]);
});

test("Alice believes the two matching replies, not the lone one", () => {
  expect(
    stamps(closeUp("replies", "2-a-lying-reply", 3)).filter((stamp) => stamp !== "believed"),
  ).toContain("alone");
});

test("two quorums share an honest replica among four, but only the liar among three", () => {
  const shared = (id: string) => stamps(closeUp(id, "3-two-orders", 1.41)).filter(Boolean);
  expect(shared("overlap")).toEqual(["liar", "honest", "liar", "honest"]);
  expect(shared("too-few")).toEqual(["liar", "liar"]);
});

import { expect, test } from "vitest";
import type { Bars, Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;
const stamps = ({ rows }: Cards) => rows.flatMap(({ cards }) => cards.map((card) => card?.stamp));

test("D counts only the prepares that match what the primary told it", () => {
  expect(stamps(closeUp("ladder", "1-three-phases", 1.5))).toEqual([undefined, "enough", "enough"]);
  expect(stamps(closeUp("ladder", "3-two-orders", 1.41))).toEqual([undefined, "1 of 2", "0 of 3"]);
});

test("D lists the backups of the pre-prepare's view, even after it leaves that view", () => {
  const { cards } = closeUp("ladder", "5-commit", 2.95).rows[0]!;
  expect(cards[1]!.fields).toMatchObject([{ label: "r1" }, { label: "r2" }, { label: "r3" }]);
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

test("an honest replica refuses the second city only if there are at least 3f + 1", () => {
  const refusals = (id: string, script: string) => stamps(closeUp(id, script, 0.5)).filter(Boolean);
  expect(refusals("overlap", "3-two-orders")).toEqual(["refuses"]);
  expect(refusals("too-few", "3-two-orders")).toEqual([]);
  expect(refusals("overlap", "3-toy")).toEqual([]);
});

test("D rejects the forged state and accepts the signed one", () => {
  expect(stamps(closeUp("forgery", "7-checkpoint", 4.45))).toEqual([
    "rejected",
    "never signed it",
    "accepted",
    "signed it",
  ]);
});

const barTexts = (id: string, script: string, seconds: number) =>
  (figureOf(play(scenario, `${script}.txt`, seconds), id) as Bars).bars.map(({ text }) => text);

test("one request takes 32 messages", () => {
  expect(barTexts("traffic", "1-three-phases", 1.55)).toEqual(["4", "3", "9", "12", "4"]);
});

test("the backups wait for the stall and three hops", () => {
  expect(barTexts("waits", "8-toy", 3)).toEqual(["500 ms", "800 ms"]);
});

import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;
const stamps = ({ rows }: Cards) => rows.flatMap(({ cards }) => cards.map((card) => card?.stamp));

test("only D’s envelopes put Rome first", () => {
  const { cards } = closeUp("envelopes", "1-trust-the-primary", 1.15).rows[0]!;
  expect(cards.map((card) => card!.tokens![0]!.text)).toEqual(["#1 Oslo", "#1 Oslo", "#1 Rome"]);
});

test("only D can prove what it was told", () => {
  expect(stamps(closeUp("evidence", "5-no-commit", 1.29))).toEqual([
    undefined,
    "no proof",
    "has proof",
  ]);
});

test("a forged order is rejected only if signatures are on", () => {
  expect(closeUp("forgery", "6-oral", 1.41).rows[0]!.cards[0]).toMatchObject({
    value: "Atlantis",
    stamp: "believed",
  });
  expect(stamps(closeUp("forgery", "6-signed", 1.25))[0]).toBe("rejected");
  expect(closeUp("forgery", "6-you-are-b", 2.85).rows[0]!.cards[0]).toMatchObject({
    title: "r0’s certificate",
    value: "Bern",
    stamp: "rejected",
  });
});

test("a stable checkpoint replaces the log", () => {
  expect(closeUp("ledger", "7-checkpoint", 2.95)).toMatchObject({
    facts: { checkpoint: { place: "Lima", signers: ["r1"] }, isStable: false },
  });
  expect(closeUp("ledger", "7-checkpoint", 3.02)).toMatchObject({
    facts: { entries: { length: 4 }, checkpoint: { signers: { length: 3 } }, isStable: true },
  });
});

test("Alice believes the two matching replies, not the lone one", () => {
  expect(
    stamps(closeUp("replies", "2-a-lying-reply", 3)).filter((stamp) => stamp !== "believed"),
  ).toContain("alone");
});

test("the lies that reach Alice after she believes Oslo are too late", () => {
  const at = (seconds: number) => stamps(closeUp("replies", "2-challenge", seconds));
  expect(at(1.57)).toEqual([undefined, "believed", "believed", undefined]);
  expect(at(1.7)).toEqual(["too late", "believed", "believed", "too late"]);
});

test("D rejects the forged state and accepts the signed one", () => {
  expect(stamps(closeUp("forgery", "7-checkpoint", 4.45))).toEqual([
    "rejected",
    "never signed it",
    "accepted",
    "signed it",
  ]);
});

test("the backups wait for the stall and three hops", () => {
  expect(closeUp("waits", "8-toy", 3)).toMatchObject({
    facts: { stall: 500_000, arrived: 1_100_000, ended: 1_900_000, isLate: false },
  });
});

import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;
const stamps = ({ rows }: Cards) => rows.flatMap(({ cards }) => cards.map((card) => card?.stamp));

test("an old entry on a majority is committed only along with the leader’s no-op", () => {
  expect(stamps(closeUp("copies", "8-no-empty-entry", 7.9))).toEqual(["old term"]);
  expect(stamps(closeUp("copies", "7-an-entry-of-its-own", 5.56))).toEqual([
    "committed",
    "committed",
  ]);
});

test("the servers whose logs end later refuse the candidate", () => {
  expect(stamps(closeUp("endings", "3-who-may-lead", 5.48))).toEqual(["no", "no", "asks", "yes"]);
});

test("a vote counts as a yes while it's still in flight", () => {
  const [, ...others] = stamps(closeUp("endings", "6-an-old-entry", 7.06));
  expect(others).toEqual(["yes", "yes", "asks"]);
});

test("the consistency check passes once the leader has backed up to Rome", () => {
  const check = closeUp("check", "5-found-and-overwritten", 9.65);
  expect(check.title).toBe("Does index 2 match?");
  expect(check.rows[0]!.cards).toMatchObject([
    { value: "Rome" },
    { value: "Rome", stamp: "accepts" },
  ]);
});

test("the check says how far the leader backed up", () => {
  expect(closeUp("check", "5-found-and-overwritten", 9.58).below).toBe(
    "Sent from index 3: no-op, Paris, no-op",
  );
});

test("five missed entries take five messages of one entry each", () => {
  expect(closeUp("catch-up", "9-toy", 6.9).rows[0]!.cards[1]).toMatchObject({ value: "0" });
  expect(closeUp("catch-up", "9-toy", 9.5).rows[0]!.cards[1]).toMatchObject({ value: "5" });
});

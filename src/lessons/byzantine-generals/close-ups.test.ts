import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;
const stamps = ({ rows }: Cards) => rows.flatMap(({ cards }) => cards.map((card) => card?.stamp));

test("Adam’s notes are the same whichever general lies", () => {
  const notes = closeUp("notes", "2-beth-lies", 2.9);
  expect(stamps(notes)).toEqual(["attack", "retreat"]);
  expect(closeUp("notes", "2-commander-lies", 2.9)).toEqual(notes);
});

test("every loyal lieutenant counts the same vote for Fay", () => {
  expect(figureOf(play(scenario, "5-seven.txt", 4.5), "retold")).toMatchObject({
    rows: Array.from({ length: 5 }, () => ({ note: "attack" })),
  });
});

test("the army wins together, and Adam loses alone", () => {
  expect(stamps(closeUp("battle", "1-two-orders", 3))).toEqual(["victory", undefined]);
  expect(stamps(closeUp("battle", "1-two-orders", 7))).toEqual(["crushed", undefined]);
});

test("a lying commander forces the lieutenants to different decisions", () => {
  expect(stamps(closeUp("worlds", "2-commander-lies", 2.5))).toEqual([
    "must attack",
    "attacks too",
    "must retreat",
    "retreats too",
  ]);
});

test("Adam rejects the order that Beth forged", () => {
  expect(stamps(closeUp("signed", "6-signed-orders", 2.9))).toEqual([undefined, "forged"]);
});

test("a traitor shows no decision", () => {
  const { state } = play(scenario, "2-beth-lies.txt", 2.9).world.node("g2");
  const renderer = scenario.renderers["lieutenant"]!;
  expect(renderer.view(state, { id: "g2" }).photos).toMatchObject([{ label: "attacks" }]);
  expect(renderer.view(state, { id: "g2", isTraitor: true }).photos).toMatchObject([
    { label: "traitor" },
  ]);
});

test("two signed orders expose the commander", () => {
  expect(closeUp("signed", "6-signed-orders", 3.5).below).toBeUndefined();
  expect(closeUp("signed", "6-signed-orders", 7.5).below).toBe("Caught! She signed both.");
});

test("the healthy flight computers both climb", () => {
  expect(stamps(closeUp("cockpit", "7-a-flipped-bit", 3)).filter(Boolean)).toEqual([
    "sends",
    "climb",
    "climb",
    "faulty",
    "safe",
  ]);
});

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

test("a traitor shows no decision", () => {
  const { state } = play(scenario, "2-beth-lies.txt", 2.9).world.node("g2");
  const renderer = scenario.renderers["lieutenant"]!;
  expect(renderer.view(state, { id: "g2" }).photos).toMatchObject([{ label: "attacks" }]);
  expect(renderer.view(state, { id: "g2", isTraitor: true }).photos).toMatchObject([
    { label: "traitor" },
  ]);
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

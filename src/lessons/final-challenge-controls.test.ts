/** Checks the emblems and the click targets of every final challenge. */
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { finalChallengeLoader } from "./catalog/final-challenges.ts";

const ids = Object.keys(import.meta.glob("./*/final-challenge.md")).map(
  (path) => path.split("/")[1]!,
);

test.each(ids)("every round, slider, and card of %s has an emblem", async (id) => {
  const { questions, rounds } = await finalChallengeLoader(id)!();
  const parts = [
    ...rounds.map(({ title, icon }) => ({ label: title, icon })),
    ...questions.filter(({ isTimed, icon }) => isTimed || icon !== null),
    ...questions.flatMap(({ icon, options }) => (icon === null ? options : [])),
  ];
  const missing = parts.filter(({ icon }) => !existsSync(`public/emblems/${icon}.svg`));
  expect(missing.map(({ label }) => label)).toEqual([]);
});

test.each(ids)("no two questions of %s share a control in the picture", async (id) => {
  const { questions } = await finalChallengeLoader(id)!();
  const controls = questions.flatMap(({ handle, options }) => [
    ...new Set(options.flatMap(({ subjects }) => subjects)),
    ...(handle === null ? [] : [handle]),
  ]);
  expect(controls).toEqual([...new Set(controls)]);
});

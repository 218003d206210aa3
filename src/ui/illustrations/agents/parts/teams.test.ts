import { expect, test } from "vitest";
import { isOutvoted, TRANSLATORS } from "./teams.ts";

test("only the teams without a shared blind spot get every dish right", () => {
  const dishes = TRANSLATORS.flatMap(({ blindSpots }) => blindSpots);
  const teams = TRANSLATORS.flatMap((a, i) =>
    TRANSLATORS.slice(i + 1).flatMap((b, k) => TRANSLATORS.slice(i + k + 2).map((c) => [a, b, c])),
  );
  const winners = teams.filter((team) => !dishes.some((dish) => isOutvoted(team, dish)));
  expect(winners.map((team) => team.map(({ name }) => name))).toEqual([
    ["Bolt", "Ace", "Cog"],
    ["Bolt’s copy", "Ace", "Cog"],
  ]);
});

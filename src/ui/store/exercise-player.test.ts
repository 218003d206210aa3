import { expect, test } from "vitest";
import { withLoneClientsLinked } from "./exercise-player.ts";

test("only a client that hasn't spoken yet gets a link to every node", () => {
  const cast = ["c1", "c2", "n1", "n2"].map((id) => ({ id }));
  const ways = withLoneClientsLinked(new Set(["c1>n1"]), cast, (id) => id.startsWith("c"));
  expect(["c2>n1", "n2>c2", "c1>n2", "n1>n2"].map((way) => ways.has(way))).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

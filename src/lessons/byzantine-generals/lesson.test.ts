import { expect } from "vitest";
import { SECOND } from "#sdk";
import { lieutenants } from "../../protocols/byzantine-generals/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

/** Picks four generals for most seeds, because larger armies send far more messages. */
function generalsFor(seed: number): string {
  return seed % 20 === 0 ? "7" : seed % 10 === 5 ? "5" : seed % 4 === 1 ? "3" : "4";
}

testLesson(scenario, {
  // This covers three orders.
  lasts: 12.5 * SECOND,
  settings: (seed) => ({ generals: generalsFor(seed), m: seed % 20 === 0 ? "2" : "1" }),
  recovered({ world }, seed) {
    if (world.nodes.length > 3)
      for (const { verdict } of world.results) expect(verdict, `seed ${seed}`).toBe("holds");
    const obeyed = world.nodes.flatMap((node) => lieutenants.getContext(node)?.obeys ?? []);
    expect(new Set(obeyed).size, `seed ${seed}: all lieutenants agree`).toBe(1);
  },
});

/** Compares the fraction of nine million rows that one repair sends with 1 − (1 − p)^r, for p = 0.001. */
import { expect, test } from "vitest";
import { play } from "../testing/play.ts";
import { traffic, type Traffic } from "../../protocols/anti-entropy/metrics.ts";
import { rowsAt } from "../../protocols/anti-entropy/invariants.ts";
import { scenario as whole } from "./scenario.ts";
import { LARGE } from "../../protocols/anti-entropy/table.ts";

const scenario = { ...whole, monitors: [], metrics: [traffic] };

test.each([
  [3000, 0.950288, 0.016],
  [1000, 0.632305, 0.028],
  [100, 0.0952079, 0.012],
  [30, 0.029569, 0.0069],
])("with %i rows per leaf, a repair sends %d of the table", (perLeaf, computed, tolerance) => {
  const script = `seed 1; set workload off; set replicas 2; set repair hourly; set table ${perLeaf}; at 0s fire n1 repair`;
  const { world } = play(scenario, script, 3);
  const { rows, hashes } = world.metrics[0] as Traffic;
  console.log(
    `${perLeaf} per leaf: ${rows / LARGE} measured, ${computed} computed; ${hashes} hashes`,
  );
  expect(Math.abs(rows / LARGE - computed)).toBeLessThan(tolerance);
  expect(Object.keys(rowsAt(world, "n2"))).toHaveLength(Object.keys(rowsAt(world, "n1")).length);
});

test("one differing row among 8 leaves takes 7 hashes and 2 rows", () => {
  const { world } = play(scenario, "1-missed.txt", 4);
  expect(world.metrics[0]).toMatchObject({ hashes: 7, rows: 2 });
});

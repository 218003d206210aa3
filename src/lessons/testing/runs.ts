/**
 * Tests the scripts in a lesson's `runs` folder. A script's comments state what should happen when it plays, and the
 * tests check those statements.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { LessonScenario } from "#sdk";
import { checkClaims } from "../../sdk/teaching/claims.ts";
import { scenarioNamedIn } from "./load-scenario.ts";

/** Checks each script in the lesson's folder `runs`, if there is one. */
export function testRuns(scenario: LessonScenario): void {
  const folder = new URL(`../${scenario.id}/runs/`, import.meta.url);
  const files = existsSync(folder)
    ? readdirSync(folder).filter((file) => file.endsWith(".txt"))
    : [];
  test.each(files)("the claims in %s hold", async (file) => {
    const text = readFileSync(new URL(file, folder), "utf8");
    const claims = checkClaims(await scenarioNamedIn(text), text);
    expect(claims.length).toBeGreaterThan(0);
    expect(claims.filter(({ holds }) => !holds)).toEqual([]);
  });
}

/** Tests that a lesson's reference text exists and that its deep links are valid. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { LessonScenario } from "#sdk";
import { readLessonFile } from "../../../tools/vite/lessons.ts";
import { expandDeepLink } from "../catalog/deep-link.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { searchRecords } from "../../sdk/teaching/search-record.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";

/**
 * Returns the position of every step (beat) in a lesson, as links write it. For example, `2.3` is beat 3 of scene 2.
 */
function beatPositions(scenario: string): readonly string[] {
  const file = new URL(`../${scenario}/lesson.md`, import.meta.url);
  const { scenes } = readLessonFile(fileURLToPath(file));
  return scenes.flatMap(({ parts }, scene) =>
    parts.filter(({ type }) => type === "beat").map((_, beat) => `${scene + 1}.${beat + 1}`),
  );
}

export function testReference(scenario: LessonScenario): void {
  const file = new URL(`../${scenario.id}/reference.mdx`, import.meta.url);
  const text = readFileSync(file, "utf8");

  test("the reference exists, and all of its deep links are valid", () => {
    const links = [...text.matchAll(/\]\((scene|open|without):([^)]*)\)/g)];
    expect(links).not.toEqual([]);
    const positions = beatPositions(scenario.id);
    const records = searchRecords(scenario).map(({ rule }) => rule);
    for (const [, scheme, target] of links as unknown as [string, string, string][]) {
      if (scheme === "scene") expect(positions).toContain(target);
      else if (scheme === "without") expect(records).toContain(target);
      else {
        const script = parseScript(
          expandDeepLink(scenario.id, target, scenario.presets),
          scriptSchemaOf(scenario),
        );
        expect(script.until, target).toBeDefined();
        const run = new Run(scenario, script);
        run.seek(script.until!);
        expect(run.events(1, run.trace.last).map(({ type }) => type)).not.toContain("error");
      }
    }
  });
}

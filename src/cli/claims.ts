import { existsSync } from "node:fs";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { checkClaims, type CheckedClaim } from "../sdk/teaching/claims.ts";
import { scenarioOf, ScriptError } from "../kernel/script.ts";
import { checkTwin } from "../recording/measure.ts";
import { LARGEST, readRecording } from "../recording/read.ts";
import { playable } from "../recording/scenario.ts";
import type { Flags } from "./flags.ts";
import { scenarioNamed } from "./lessons.ts";
import { readScriptFile } from "./script-source.ts";
import { UsageError } from "./usage.ts";

/** What a file's claims came to: a row of the JSON document of `claims`. */
export interface FileClaims {
  readonly file: string;
  readonly claims: readonly CheckedClaim[];
}

/** `claims FILE…`: whether what scripts say in their comments is true. @throws UsageError naming file and line */
export async function claimsCommand(flags: Flags): Promise<FileClaims[]> {
  if (flags.words.length === 0)
    throw new UsageError("claims takes script files, like “claims runs/*.txt”");
  const rows: FileClaims[] = [];
  for (const file of flags.words) {
    const text = readScriptFile(file);
    const id = scenarioOf(text);
    if (id === null) throw new UsageError(`${file} names no scenario`);
    const scenario = await scenarioNamed(id);
    try {
      rows.push({ file, claims: checkFile(file, text, scenario) });
    } catch (error) {
      if (error instanceof ScriptError) throw new UsageError(`${file}, ${error.message}`);
      throw error;
    }
  }
  return rows;
}

/** A script that has a recording of its own name beside it is that recording's twin. */
function checkFile(file: string, text: string, scenario: LessonScenario): CheckedClaim[] {
  const recording = file.replace(/\.txt$/, ".jsonl");
  if (recording === file || !existsSync(recording)) return checkClaims(scenario, text);
  return checkTwin(text, scenario, playable(readRecording(readScriptFile(recording, LARGEST))));
}

/** The claims for people: those that are false, and how many each file has. */
export function printClaims(rows: readonly FileClaims[]): string {
  return rows
    .map(({ file, claims }) => {
      const wrong = claims.filter(({ holds }) => !holds);
      const told = wrong.map(
        ({ line, claim, instead }) => `  line ${line}: ${claim}\n    instead: ${instead}\n`,
      );
      return `${file}: ${claims.length - wrong.length} of ${claims.length} claims hold\n${told.join("")}`;
    })
    .join("");
}

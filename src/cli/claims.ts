import { existsSync } from "node:fs";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { checkClaims, type CheckedClaim } from "../sdk/teaching/claims.ts";
import { scenarioOf, ScriptError } from "../sim/script.ts";
import { checkCounterpart } from "../recordings/measure.ts";
import { MAX_FILE_LENGTH, readRecording } from "../recordings/read.ts";
import { playable } from "../recordings/scenario.ts";
import { EXIT, type CommandResult } from "./command.ts";
import { scenarioNamed } from "./lessons.ts";
import { readScriptFile } from "./script-source.ts";
import { UsageError } from "./usage.ts";

/** The results for one script file in the JSON output of `netsplit claims`. */
interface FileJson {
  readonly file: string;
  readonly claims: readonly ClaimJson[];
}

interface ClaimJson {
  readonly line: number;
  readonly claim: string;
  readonly holds: boolean;
  /** What happened instead, if the claim is false. */
  readonly actual: string;
}

/** Implements `netsplit claims`. @throws UsageError with the file and line of a malformed claim. */
export async function claimsCommand(paths: readonly string[]): Promise<CommandResult<FileJson[]>> {
  const files: FileJson[] = [];
  for (const file of paths) {
    const text = readScriptFile(file);
    const id = scenarioOf(text);
    if (id === null) throw new UsageError(`${file} has no “scenario” line`);
    const scenario = await scenarioNamed(id);
    try {
      files.push({ file, claims: checkFile(file, text, scenario).map(claimToJson) });
    } catch (error) {
      if (error instanceof ScriptError) throw new UsageError(`${file}, ${error.message}`);
      throw error;
    }
  }
  const allHold = files.every(({ claims }) => claims.every(({ holds }) => holds));
  return { json: files, text: formatClaims(files), code: allHold ? EXIT.ok : EXIT.violation };
}

/**
 * Checks the claims (assertions about the run) in one script file. If the script `x.txt` has a recording `x.jsonl` next
 * to it, its claims can also refer to that recording.
 */
function checkFile(file: string, text: string, scenario: LessonScenario): CheckedClaim[] {
  const recording = file.replace(/\.txt$/, ".jsonl");
  if (recording === file || !existsSync(recording)) return checkClaims(scenario, text);
  return checkCounterpart(
    text,
    scenario,
    playable(readRecording(readScriptFile(recording, MAX_FILE_LENGTH))),
  );
}

function claimToJson(checked: CheckedClaim): ClaimJson {
  return {
    line: checked.line,
    claim: checked.claim,
    holds: checked.holds,
    actual: checked.instead,
  };
}

/** Formats the results as text: how many claims hold in each file, followed by the claims that don't. */
function formatClaims(files: readonly FileJson[]): string {
  return files
    .map(({ file, claims }) => {
      const failed = claims.filter(({ holds }) => !holds);
      const details = failed.map(
        ({ line, claim, actual }) => `  line ${line}: ${claim}\n    actual: ${actual}\n`,
      );
      return `${file}: ${claims.length - failed.length} of ${claims.length} claims hold\n${details.join("")}`;
    })
    .join("");
}

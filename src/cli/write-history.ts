import { writeFileSync } from "node:fs";
import { historyIn } from "../judge/run-operations.ts";
import type { Run } from "../kernel/run.ts";
import type { Flags } from "./flags.ts";
import { STANDARD_OUTPUT, UsageError } from "./usage.ts";

/**
 * Writes a run's client operations where `--history` wants them, as a JSON array with one operation a line, which `check` and the page read.
 * @throws UsageError when the file cannot be written.
 */
export function writeHistory(flags: Flags, run: Run): void {
  const file = flags.one("history");
  if (file === null) return;
  const operations = historyIn(run);
  const text = `[\n${operations.map((operation) => JSON.stringify(operation)).join(",\n")}\n]\n`;
  if (file === STANDARD_OUTPUT) {
    process.stdout.write(text);
    return;
  }
  try {
    writeFileSync(file, text);
  } catch (error) {
    throw new UsageError(
      `cannot write ${file}: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}

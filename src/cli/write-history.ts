import { writeFileSync } from "node:fs";
import { historyIn } from "../checker/run-operations.ts";
import type { Run } from "../sim/run.ts";
import { tryTo } from "./usage.ts";

/**
 * Implements `--history`: writes a run's client operations as a JSON array with one operation per line.
 * @returns The text for standard output if `file` is `-`.
 * @throws UsageError if the file can't be written.
 */
export function writeHistory(file: string | undefined, run: Run): string | undefined {
  if (file === undefined) return undefined;
  const operations = historyIn(run);
  const text = `[\n${operations.map((operation) => JSON.stringify(operation)).join(",\n")}\n]\n`;
  if (file === "-") return text;
  tryTo(`write ${file}`, () => writeFileSync(file, text));
  return undefined;
}

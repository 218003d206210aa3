/** Converts a recording's operations to a history for the checker. */
import { readHistory, type ReadHistory } from "../checker/formats/read-history.ts";
import { HistoryError } from "../checker/history-error.ts";
import type { Fault } from "../checker/operation.ts";
import type { ParseOptions } from "../checker/parse-options.ts";
import { listFaults } from "./faults.ts";
import { initialOf } from "./initial.ts";
import { isRecordingFile } from "./detect-format.ts";
import { readRecording } from "./read.ts";
import { RecordingError, type Recording } from "./recording.ts";

/**
 * Parses a history of operations for the checker. The text can be a recording or any format that `readHistory` accepts.
 * @throws HistoryError
 */
export function readHistoryOrRecording(text: string, options: ParseOptions = {}): ReadHistory {
  if (!isRecordingFile(text)) return readHistory(text, options);
  try {
    return historyOf(readRecording(text), options);
  } catch (error) {
    throw error instanceof RecordingError ? new HistoryError(error.line, error.what) : error;
  }
}

function historyOf(recording: Recording, options: ParseOptions): ReadHistory {
  const { header, entries } = recording;
  const operations = entries.filter((entry) => entry.kind === "operation");
  if (operations.length === 0 || header.model === "none")
    throw new HistoryError(
      0,
      "this recording has no client operations on shared data, so there is nothing to check",
    );
  // Keep each operation on its original line, so that the checker's evidence cites the recording's line numbers.
  const lines = Array.from({ length: Math.max(...operations.map(({ line }) => line)) }, () => "");
  lines[0] = initialOf(recording)
    .map((item) => JSON.stringify({ client: null, ...item, called: 0, returned: 0, outcome: "ok" }))
    .join(" ");
  for (const { line, client, operation, time, took, outcome, answer } of operations) {
    const returned = took === null ? null : time + took;
    lines[line - 1] = JSON.stringify({
      client,
      operation,
      called: time,
      returned,
      outcome,
      value: answer,
    });
  }
  const model = header.model === "" ? {} : { model: header.model };
  const read = readHistory(lines.join("\n"), { ...model, ...options });
  const faults = listFaults(recording).map(({ label, ...time }): Fault => ({
    label,
    from: 0,
    to: null,
    time,
  }));
  const format = `Recording of ${header.product} ${header.release}`.trim();
  return { ...read, history: { ...read.history, faults }, format };
}

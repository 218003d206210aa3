/** Converts other programs' traces to recordings. */
import { formatDuration } from "../sim/time.ts";
import { isOtlp } from "./detect-format.ts";
import { checkSize, MAX_LINES, readRecording } from "./read.ts";
import { RecordingError } from "./recording.ts";
import { fromOtlp } from "./traces/otlp.ts";
import { fromShiviz } from "./traces/shiviz.ts";

export { RecordingError };

/**
 * Converts a ShiViz log or OpenTelemetry spans to a recording, or returns null for any other text. The recording opens
 * with the playhead at the end.
 * @throws RecordingError with the trace's line number, if the error has one.
 */
export function recordingOfTrace(text: string): string | null {
  checkSize(text);
  const lines = isOtlp(text) ? fromOtlp(text) : fromShiviz(text);
  if (lines === null) return null;
  if (lines.length > MAX_LINES)
    throw new RecordingError(
      0,
      `the file has ${lines.length} events and messages; the limit is ${MAX_LINES}`,
    );
  const recording = lines.map((line) => JSON.stringify(line)).join("\n");
  try {
    return `${recording}\nuntil ${formatDuration(readRecording(recording).duration)}\n`;
  } catch (error) {
    // Drop the line number, which refers to the generated recording and not to the user's file.
    throw error instanceof RecordingError ? new RecordingError(0, error.what) : error;
  }
}

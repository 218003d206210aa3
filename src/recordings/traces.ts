/** Other programs' traces, each turned into the text of a recording. */
import { formatDuration } from "../sim/time.ts";
import { isOtlp } from "./kinds.ts";
import { checkSize, MAX_LINES, readRecording } from "./read.ts";
import { RecordingError } from "./recording.ts";
import { fromOtlp } from "./traces/otlp.ts";
import { fromShiviz } from "./traces/shiviz.ts";

export { RecordingError };

/**
 * A ShiViz log or OpenTelemetry spans as a recording that stands at its end. Null where the text is neither.
 * @throws RecordingError with a line of the trace, where it is about one.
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
    // Its lines are not those of the reader's file.
    throw error instanceof RecordingError ? new RecordingError(0, error.what) : error;
  }
}

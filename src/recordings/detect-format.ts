/** Detects a file's format from its first characters. This module has no imports, so the parsers can load lazily. */

/** Returns whether the text is a recording file. */
export function isRecordingFile(text: string): boolean {
  return /^\s*\{[^\n]*"netsplit"\s*:\s*"recording"/.test(text.slice(0, 50_000));
}

/** Returns whether the text is a recording file, or a script that names one of a lesson's recordings. */
export function playsRecording(script: string): boolean {
  return isRecordingFile(script) || /^recording /m.test(script.slice(0, 500));
}

/** Returns whether the text contains OpenTelemetry spans in OTLP JSON. */
export function isOtlp(text: string): boolean {
  return /^\s*\{\s*"resourceSpans"/.test(text.slice(0, 500));
}

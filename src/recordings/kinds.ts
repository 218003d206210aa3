/** What a text is, by how it begins. It is small and imports nothing, so that the rest is fetched only for a recording. */

/** Whether it is a recording's file. */
export function isRecordingFile(text: string): boolean {
  return /^\s*\{[^\n]*"netsplit"\s*:\s*"recording"/.test(text.slice(0, 50_000));
}

/** Whether a script plays a recording: it is a recording's file, or it names one of a lesson. */
export function playsRecording(script: string): boolean {
  return isRecordingFile(script) || /^recording /m.test(script.slice(0, 500));
}

/** Whether it holds OpenTelemetry's spans, as its protocol (OTLP) writes them in JSON. */
export function isOtlp(text: string): boolean {
  return /^\s*\{\s*"resourceSpans"/.test(text.slice(0, 500));
}

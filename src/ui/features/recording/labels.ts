import type { RecordingFacts } from "../../../worker/messages/manifest.ts";

/** Returns the recorded system's name and version, such as `etcd 3.4.23`. */
export function systemOf({ product, release }: RecordingFacts): string {
  return `${product} ${release}`.trim();
}

/** Formats a duration in µs to at most three significant digits: `35 µs`, `100 ms`, `1.6 s`. */
export function formatDuration(span: number): string {
  if (span < 1_000) return `${span}\u00a0µs`;
  const [size, unit] = span < 1_000_000 ? [span / 1_000, "ms"] : [span / 1_000_000, "s"];
  return `${Number(size.toPrecision(3))}\u00a0${unit}`;
}

/** Keeps a line from breaking between a number and its unit. */
export function keepUnitsTogether(text: string): string {
  return text.replaceAll(/(?<=\d) (?=m?s\b)/g, "\u00a0");
}

/** Returns whether the canvas slows down some of the recording's messages to make them visible. */
export function isStretched({ timed, usual }: RecordingFacts): boolean {
  return timed && usual !== null;
}

/** Explains how the displayed times differ from the recorded ones. Returns an empty string if they don't. */
export function describeTiming(recording: RecordingFacts): string {
  const { timed, usual, stretch } = recording;
  if (!timed)
    return "The source has no timestamps, so the times on this page show only the order of events.";
  if (!isStretched(recording)) return "";
  const fast =
    usual === 0
      ? "The source doesn’t show how long some messages took. The canvas shows each one"
      : `Messages that weren’t delayed typically took about ${formatDuration(usual!)}. The canvas shows each one`;
  return `${fast} for ${formatDuration(stretch)}, so a response may leave while its request still appears to be in flight. The event log and diagrams use the recorded times.`;
}

/**
 * Finds the times at which a scene's playback stops. A scene can stop at an event, such as a message's arrival, so this
 * searches the trace of a run that was simulated in advance.
 */
import type { LessonScene, ScenePart, SceneRun, Stop } from "./scenes.ts";

/** The fields of a trace event that determine whether playback stops at that event. */
export interface StopEvent {
  readonly time: number;
  readonly type: string;
  readonly node: string | null;
  readonly peer: string | null;
  readonly message: number;
  /** For a message, its label on the canvas. */
  readonly label: string;
  readonly stateName?: { readonly to: string };
}

/** Consecutive steps (beats) and questions of a scene that use the same simulation run. */
export interface SceneSegment extends SceneRun {
  /** The index at which this segment starts in the scene's list of steps and questions (`parts`). */
  readonly first: number;
  readonly parts: readonly ScenePart[];
}

/**
 * Splits a scene into segments that each use one simulation run. A new segment starts at each step (beat) that switches
 * to another run.
 */
export function splitIntoSegments(scene: LessonScene): readonly SceneSegment[] {
  const { script, opens, beside, parts } = scene;
  const initial = { script, opens, ...(beside && { beside }) };
  const found: (SceneRun & { first: number; parts: ScenePart[] })[] = [];
  for (const [first, part] of parts.entries()) {
    const run = part.type === "beat" ? part.run : null;
    if (run || first === 0) found.push({ ...(run ?? initial), first, parts: [] });
    found.at(-1)!.parts.push(part);
  }
  return found;
}

/**
 * Returns the times at which playback stops, in simulated µs, with one list for each step or question in `parts`.
 * Questions and brief pauses (`halt`) don't advance the simulation, so they add no times.
 * @throws If the scene waits for an event that never occurs.
 */
export function findStopTimes(
  { opens, parts }: Pick<SceneSegment, "opens" | "parts">,
  rows: readonly StopEvent[],
): readonly (readonly number[])[] {
  let time = opens;
  return parts.map((part) =>
    movesOf(part).flatMap((move) => {
      if ("halt" in move) return [];
      time = timeOf(move.to, time, rows);
      return [time];
    }),
  );
}

function movesOf(part: ScenePart) {
  return part.type === "beat" ? part.moves : [];
}

function timeOf(stop: Stop, from: number, rows: readonly StopEvent[]): number {
  if ("at" in stop) return stop.at;
  const later = rows.filter((row) => row.time > from);
  const found =
    "way" in stop ? messageTime(stop, from, rows) : later.find((row) => matches(stop, row));
  if (found === undefined)
    throw new Error(`The scene waits for an event that does not happen: ${JSON.stringify(stop)}`);
  return typeof found === "number" ? found : found.time;
}

function matches(stop: Exclude<Stop, { at: number } | { way: string }>, row: StopEvent): boolean {
  if ("returns" in stop) return row.type === "return" && row.node === stop.returns;
  return row.type === "stateName" && row.node === stop.node && row.stateName?.to === stop.becomes;
}

/**
 * Returns the time at which a matching message leaves its sender, is halfway across the link, or arrives, depending on
 * `way`. Only times later than `after` count.
 */
function messageTime(
  { from, to, way, label }: Extract<Stop, { way: string }>,
  after: number,
  rows: readonly StopEvent[],
): number | undefined {
  for (const sent of rows) {
    if (sent.type !== "send" || sent.node !== from || sent.peer !== to) continue;
    if (label !== null && !sent.label.startsWith(label)) continue;
    const end = rows.find(
      ({ type, message }) => message === sent.message && (type === "deliver" || type === "drop"),
    );
    const arrives = end?.time ?? Infinity;
    const time = { leaves: sent.time, halfway: (sent.time + arrives) / 2, arrives }[way];
    if (time > after && time < Infinity) return Math.round(time);
  }
  return undefined;
}

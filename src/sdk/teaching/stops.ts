/** When the moves of a scene end. The whole run is played beforehand, so its trace knows. */
import type { LessonScene, ScenePart, SceneRun, Stop } from "./scenes.ts";

/** As much of a trace event as a scene can wait for; the page's rows have it, too. */
export interface StopEvent {
  readonly time: number;
  readonly type: string;
  readonly node: string | null;
  readonly peer: string | null;
  readonly message: number;
  /** Of a message: what the stage writes beside it. */
  readonly label: string;
  readonly stateName?: { readonly to: string };
}

/** Parts of a scene that play one after the other in the same run. */
export interface SceneSegment extends SceneRun {
  /** Which of the scene's parts is its first. */
  readonly first: number;
  readonly parts: readonly ScenePart[];
}

/** A scene's runs: its own, and those that beats bring along. */
export function stretchesOf({ script, opens, parts }: LessonScene): readonly SceneSegment[] {
  const found: { script: string; opens: number; first: number; parts: ScenePart[] }[] = [];
  for (const [first, part] of parts.entries()) {
    const run = part.type === "beat" ? part.run : null;
    if (run || first === 0) found.push({ ...(run ?? { script, opens }), first, parts: [] });
    found.at(-1)!.parts.push(part);
  }
  return found;
}

/**
 * For each part of a stretch the simulated µs at which its moves end; none for a halt and for questions.
 * @throws Error when something that a scene waits for does not happen
 */
export function stopsOf(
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
  const found = "way" in stop ? onWay(stop, from, rows) : later.find((row) => matches(stop, row));
  if (found === undefined)
    throw new Error(`The scene waits for something that does not happen: ${JSON.stringify(stop)}`);
  return typeof found === "number" ? found : found.time;
}

function matches(stop: Exclude<Stop, { at: number } | { way: string }>, row: StopEvent): boolean {
  if ("returns" in stop) return row.type === "return" && row.node === stop.returns;
  return row.type === "stateName" && row.node === stop.node && row.stateName?.to === stop.becomes;
}

/** When the next message of this way leaves, is half-way, or arrives. */
function onWay(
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
    const time = { leaves: sent.time, "half-way": (sent.time + arrives) / 2, arrives }[way];
    if (time > after && time < Infinity) return Math.round(time);
  }
  return undefined;
}

/** Finds the mistakes in a lesson that show only when its runs are simulated. */
import { FIGURES, type Beat } from "../../sdk/teaching/scenes.ts";
import { findStopTimes, splitIntoSegments, type StopEvent } from "../../sdk/teaching/stops.ts";
import { unknownWord } from "../../sim/suggest.ts";
import { formatDuration } from "../../sim/time.ts";
import type { CompiledLesson } from "./custom.ts";
import { LESSON_FILE, type LessonProblem } from "./error.ts";
import type { OutlineEntry } from "./outline.ts";
import { scriptLines, scriptOf } from "./source.ts";

/** What a lesson can refer to in a run that has been simulated to its end. */
export interface PlayedRun {
  readonly events: readonly StopEvent[];
  /** The time at which the script ends, in simulated µs. */
  readonly end: number;
  readonly nodes: readonly string[];
  /** The IDs of the metrics that draw a figure, and of the plots. */
  readonly figures: readonly string[];
  readonly invariants: readonly string[];
  /** The IDs of the metric values. */
  readonly metrics: readonly string[];
  readonly parameters: readonly string[];
  /** The IDs of the parameters that have a range. */
  readonly sliders: readonly string[];
  readonly isDesign: boolean;
}

/** Why a script can't be played. `line` counts the script's lines from 1, and is 0 if no line is at fault. */
export interface RefusedRun {
  readonly why: string;
  readonly line: number;
}

/** Returns a lesson's problems in the order of its files and lines. `play` simulates one script. */
export async function findRunProblems(
  { source, lesson, outline }: CompiledLesson,
  play: (script: string) => Promise<PlayedRun | RefusedRun>,
): Promise<readonly LessonProblem[]> {
  const inRuns: LessonProblem[] = [];
  const played = new Map<string, PlayedRun>();
  for (const [file, text] of source) {
    if (file === LESSON_FILE) continue;
    const script = scriptOf(text);
    const run = await play(script);
    if ("why" in run)
      inRuns.push({ file, line: scriptLines(text)[run.line - 1]?.line ?? 1, what: run.why });
    else played.set(script, run);
  }
  const inText = lesson.scenes.flatMap((scene, index) => {
    const [own, ...parts] = outline.filter(
      (entry) => entry.scene === index && entry.type !== "exercise",
    );
    const first = played.get(scene.script);
    return [
      ...(first ? unknownNames(own!, first) : []),
      ...splitIntoSegments(scene).flatMap((segment) => {
        const run = played.get(segment.script);
        if (!run) return [];
        const entries = parts.slice(segment.first, segment.first + segment.parts.length);
        const beats = segment.parts.flatMap((part, i) =>
          part.type === "beat" ? [{ beat: part, entry: entries[i]! }] : [],
        );
        return [
          ...entries.flatMap((entry) => unknownNames(entry, run)),
          ...beats.flatMap(({ beat, entry }) => unknownMeasurements(beat, entry, played)),
          ...missedStop(beats, segment.opens, run),
        ];
      }),
    ];
  });
  return [...inText.toSorted((a, b) => a.line - b.line), ...inRuns];
}

const problem = (line: number, what: string): LessonProblem => ({ file: LESSON_FILE, line, what });

/** Reports the directives that name a node, figure, invariant, or parameter that the run doesn't have. */
function unknownNames({ directives }: OutlineEntry, run: PlayedRun): readonly LessonProblem[] {
  const figures = [...FIGURES, ...run.figures];
  return directives.flatMap(({ word, rest, line }) => {
    const words = rest.split(" ");
    const among = (noun: string, known: readonly string[], names: string[], keyword = "") => {
      const name = names.find((one) => one !== keyword && !known.includes(one));
      if (name === undefined) return [];
      const advice = known.length > 0 ? `; use one of: ${known.slice(0, 16).join(", ")}` : "";
      return [problem(line, `this run has no ${noun} “${name}”${advice}`)];
    };
    switch (word) {
      case "stage":
      case "stage-phone": {
        if (run.isDesign)
          return [problem(line, `a design has its own layout, so remove “${word}”`)];
        const ids = rest.split(",").map((one) => one.trim().split(" ")[0]!);
        return among("node", run.nodes, ids);
      }
      case "light":
        return among("node", run.nodes, rest.split(/[ >]/), "only");
      case "off-limits":
        return among("node", run.nodes, words);
      case "rings":
        return among("node", run.nodes, words, "all");
      case "figure":
        return among("figure", figures, words, "none");
      case "board":
        return among("figure", figures, words.slice(0, 1), "none");
      case "show":
        return among("figure", figures, [rest], "stage");
      case "flag":
        return among("invariant", run.invariants, words, "none");
      case "slider":
        return among("numeric parameter", run.sliders, words.slice(0, 1));
      default:
        return [];
    }
  });
}

/** Lists the measurements that `measureToy` takes of a run, apart from the picture's facts. */
function measurementsOf({ metrics, parameters, invariants }: PlayedRun): readonly string[] {
  return [
    ...metrics,
    ...parameters.map((id) => `set.${id}`),
    ...invariants.map((id) => `violated.${id}`),
  ];
}

/** Reports the first unknown name in each of a toy's outcomes. A picture's facts vary with the sliders, so they pass. */
function unknownMeasurements(
  { run, outcomes }: Beat,
  { outcomeLines }: OutlineEntry,
  played: ReadonlyMap<string, PlayedRun>,
): readonly LessonProblem[] {
  if (!run || !outcomes) return [];
  const top = played.get(run.script);
  const bottom = run.beside && played.get(run.beside.script);
  // A run that can't be played has already been reported.
  if (!top || (run.beside && !bottom)) return [];
  const known = [
    ...measurementsOf(top),
    ...(bottom ? measurementsOf(bottom).map((name) => `bottom.${name}`) : []),
  ];
  const fact = bottom ? /^(bottom\.)?picture\./ : /^picture\./;
  return outcomes.flatMap(({ conditions }, i) => {
    const unknown = conditions
      .flatMap(([name, , other]) =>
        other && typeof other === "object" ? [name, other.name] : name,
      )
      .find((name) => !known.includes(name) && !fact.test(name));
    return unknown ? problem(outcomeLines[i]!, unknownWord("measurement", unknown, known)) : [];
  });
}

/** Reports the first stopping point that playback can't reach. The later ones depend on it. */
function missedStop(
  beats: readonly { readonly beat: Beat; readonly entry: OutlineEntry }[],
  opens: number,
  { events, end }: PlayedRun,
): readonly LessonProblem[] {
  let time = opens;
  for (const { beat, entry } of beats) {
    const directives = entry.directives.filter(({ word }) => word === "to" || word === "fast");
    for (const [i, move] of beat.moves.filter((one) => "to" in one).entries()) {
      const { word, rest, line } = directives[i]!;
      const now = formatDuration(time);
      let next: number;
      try {
        next = findStopTimes({ opens: time, parts: [{ ...beat, moves: [move] }] }, events)[0]![0]!;
      } catch {
        const span = `between ${now} and the run’s “until” time, ${formatDuration(end)}`;
        return [problem(line, `“${word} ${rest}” waits for an event that doesn’t happen ${span}`)];
      }
      if (next < time) return [problem(line, `the scene is already at ${now}; pick a later time`)];
      time = next;
    }
  }
  return [];
}

/** Parses the directives that say what a scene or a step plays and shows. */
import type {
  Highlight,
  LessonScene,
  Move,
  SceneNodePosition,
  SceneRun,
  Setting,
  Slider,
  Step,
  Stop,
} from "../../sdk/teaching/scenes.ts";
import type { Board } from "../../sdk/view/scenario-view.ts";
import { parseDuration, type Micros } from "../../sim/time.ts";
import { LessonError } from "./error.ts";
import {
  applyDirectives,
  duration,
  lineOf,
  number,
  runNamed,
  type ReadRun,
  type Section,
} from "./markdown.ts";
import { parseSlider, secondRunDirectives } from "./two-runs.ts";

type Handlers = Parameters<typeof applyDirectives>[1];

/** A scene's default playback speed, in simulated seconds per wall second. A 0.1 s network hop takes one second. */
const DEFAULT_PACE = 0.1;
/**
 * The default playback speed for the `fast` directive, which fast-forwards through a wait. It's in simulated seconds
 * per real second.
 */
const FAST_PACE = 1;

/** Parses node positions such as `n1 20 40, n2 50 20`, given as percentages of the canvas width and height. */
export function parsePositions(text: string, line: number): readonly SceneNodePosition[] {
  return text.split(",").map((one) => {
    const [id = "", x = "", y = "", ...more] = one.trim().split(/\s+/);
    if (y === "" || more.length > 0)
      throw new LessonError(line, `“${one.trim()}” isn’t a position; write it like n1 20 40`);
    return { id, x: number(x, line) / 100, y: number(y, line) / 100 };
  });
}

/** Parses a playback speed, in simulated seconds per wall second. */
export function parsePace(text: string, line: number): number {
  const pace = number(text, line);
  if (pace <= 0) throw new LessonError(line, "a speed must be greater than 0, such as 0.1");
  return pace;
}

const WAYS = ["leaves", "halfway", "arrives"] as const;

/**
 * Parses the point at which a lesson step pauses playback, such as `1.4s`, `c1 returns`, `n5 becomes leader`, `n1>n2
 * halfway`, or `n1>n2 arrives write x`.
 */
function stop(text: string, line: number): Stop {
  const at = parseDuration(text);
  if (at !== null) return { at };
  const [who = "", what = "", ...rest] = text.split(" ");
  if (what === "returns" && rest.length === 0) return { returns: who };
  if (what === "becomes" && rest.length > 0) return { becomes: rest.join(" "), node: who };
  const [from = "", to = ""] = who.split(">");
  // Lessons that instructors have already saved may use the hyphenated spelling.
  const way = WAYS.find((name) => name === what.replace("half-way", "halfway"));
  if (way && from !== "" && to !== "")
    return { from, to, way, label: rest.length === 0 ? null : rest.join(" ") };
  throw new LessonError(
    line,
    `“${text}” isn’t a stopping point; write a time (1.4s), c1 returns, n5 becomes leader, or n1>n2 leaves, halfway, or arrives`,
  );
}

/**
 * Parses the nodes and links to highlight, such as `n1 n2 n1>n3`. Adding the word `only` highlights the nodes but not
 * the messages between them.
 */
function parseHighlight(text: string, line: number): Highlight {
  if (text === "") throw new LessonError(line, "“light” needs nodes or links, such as n1 n1>n2");
  const words = text.split(" ");
  return {
    nodes: words.filter((word) => !word.includes(">") && word !== "only"),
    ways: words.filter((word) => word.includes(">")),
    only: words.includes("only"),
  };
}

/** Parses the `board` and `flag` directives, which work the same way in a scene, a beat, and an exercise. */
export function stageDirectives() {
  const values: { board?: Board | null; flags?: readonly string[] } = {};
  const handlers = {
    board(rest: string, line: number): void {
      const [, figure, below] = /^(\S+)( below)?$/.exec(rest) ?? [];
      if (figure === undefined)
        throw new LessonError(line, "write it like: board tree, board tree below, or board none");
      values.board = figure === "none" ? null : { figure, side: below ? "below" : "right" };
    },
    flag: (rest: string): void => void (values.flags = rest === "none" ? [] : rest.split(" ")),
  };
  return { handlers, values };
}

/**
 * Parses the directives of a beat or of a role-play's step, which starts at `start` in the file. A `run` opens at
 * `opens`, in simulated µs, unless the step says otherwise. `more` handles any further directives.
 */
export function parseStep(
  section: Pick<Section, "directives">,
  start: number,
  opens: Micros,
  runs: ReadRun,
  more: Handlers = {},
): Step {
  let run: SceneRun | null = null;
  const moves: Move[] = [];
  let light: Highlight | null = null;
  let figures: readonly string[] | null = null;
  let shows: { readonly shows?: string | null } = {};
  const sliders: Slider[] = [];
  const second = secondRunDirectives(runs);
  const marks = stageDirectives();
  applyDirectives(section, {
    ...more,
    ...marks.handlers,
    ...second.handlers,
    slider: (rest, line) => void sliders.push(parseSlider(rest, line)),
    run: (name, line) => void (run = { script: runNamed(name, line, runs), opens }),
    opens: (rest, line) => {
      if (!run)
        throw new LessonError(line, "in a beat, “opens” must follow “run”: run NAME opens 1s");
      run = { ...run, opens: duration(rest, line) };
    },
    to: (rest, line) => void moves.push({ to: stop(rest, line), pace: null }),
    fast: (rest, line) => {
      const [, pace = FAST_PACE, end] = /^(?:(\d+(?:\.\d+)?) )?to (.+)$/.exec(rest) ?? [];
      if (end === undefined)
        throw new LessonError(line, "write it like: fast to 3.3s, or fast 4 to 40s");
      moves.push({ to: stop(end, line), pace: parsePace(String(pace), line) });
    },
    halt: () => void moves.push({ halt: true }),
    light: (rest, line) => {
      light = parseHighlight(rest, line);
    },
    figure: (rest) => {
      figures = rest === "none" ? [] : rest.split(" ");
    },
    show: (rest) => {
      shows = { shows: rest === "stage" ? null : rest };
    },
  });
  const beside = second.finish(start);
  if (beside && !run) throw new LessonError(start, "in a beat, “beside” needs a “run” as well");
  return {
    run: beside ? { ...run!, beside } : run,
    moves,
    light,
    figures,
    ...shows,
    ...marks.values,
    ...(sliders.length > 0 && { sliders }),
  };
}

export const DEFAULT_SETTING: Setting = {
  script: "",
  opens: 0,
  pace: DEFAULT_PACE,
  stage: null,
  rings: [],
  figures: [],
  shows: null,
};

/** Parses a scene's directives. Whatever they leave out comes from `base`, and `more` handles any further ones. */
export function parseSetting(
  section: Section,
  readRun: ReadRun,
  base = DEFAULT_SETTING,
  more: Handlers = {},
): Setting {
  const line = lineOf(section.heading);
  let setting = base;
  const set = (changes: Partial<Setting>): void => void (setting = { ...setting, ...changes });
  const second = secondRunDirectives(readRun);
  const marks = stageDirectives();
  applyDirectives(section, {
    ...more,
    ...marks.handlers,
    ...second.handlers,
    "stage-phone": (rest, at) => set({ phoneStage: parsePositions(rest, at) }),
    run: (name, at) => set({ script: runNamed(name, at, readRun) }),
    opens: (rest, at) => set({ opens: duration(rest, at) }),
    pace: (rest, at) => set({ pace: parsePace(rest, at) }),
    stage: (rest, at) => set({ stage: parsePositions(rest, at) }),
    rings: (rest) => set({ rings: rest === "all" ? rest : rest.split(" ") }),
    figure: (rest) => set({ figures: rest === "none" ? [] : rest.split(" ") }),
    show: (rest) => set({ shows: rest === "stage" ? null : rest }),
  });
  if (setting.script === "")
    throw new LessonError(line, "the scene has no run; add one like: run 1-name");
  checkPhoneStage(setting.stage, setting.phoneStage, line);
  const beside = second.finish(line);
  return { ...setting, ...marks.values, ...(beside && { beside }) };
}

/** @throws LessonError unless both lists have the same nodes. */
export function checkPhoneStage(
  stage: LessonScene["stage"] | undefined,
  phoneStage: LessonScene["phoneStage"],
  line: number,
): void {
  if (phoneStage && listIds(phoneStage) !== listIds(stage ?? []))
    throw new LessonError(line, "“stage-phone” must list the same nodes as “stage”");
}

function listIds(positions: readonly SceneNodePosition[]): string {
  return positions
    .map(({ id }) => id)
    .toSorted()
    .join(" ");
}

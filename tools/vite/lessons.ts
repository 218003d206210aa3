/**
 * Reads a lesson that is written as scenes: `lesson.md`. It is Markdown that anybody can mend, with one small strict notation in
 * it: a line of `code` right under a heading says what is played, where it stops and what is lit.
 *
 *     ## Two groups that must meet
 *     `run 2-overlap` `opens 1.45s` `stage n1 20 40, n2 50 20, n3 80 40` `figure quorums`
 *
 *     ### c2 asks n3, the only replica that still has Rome.
 *     `to c2>n3 arrives` `light c2 n3`
 *
 * A mistake stops the build and names its line. CONTRIBUTING.md has the whole notation.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { deflateRawSync } from "node:zlib";
import rehypeStringify from "rehype-stringify";
import remarkGfm from "remark-gfm";
import remarkMath from "remark-math";
import remarkParse from "remark-parse";
import remarkRehype from "remark-rehype";
import { unified } from "unified";
import type { Plugin } from "vite";
import type {
  Answer,
  Beat,
  ExamQuestion,
  Html,
  LessonScene,
  Light,
  Move,
  Question,
  Level,
  SceneLesson,
  ScenePart,
  ScenePlace,
  SceneRun,
  Stop,
  TaskEvent,
  Exercise,
} from "../../src/sdk/teaching/scenes.ts";
import { parseDuration, formatDuration, type Micros } from "../../src/sim/time.ts";
import { rehypeMaths } from "./maths.ts";

/** As much of a Markdown node as is looked at here. */
interface Node {
  readonly type: string;
  readonly depth?: number;
  readonly value?: string;
  readonly checked?: boolean | null;
  readonly children?: readonly Node[];
  readonly position?: { readonly start: { readonly line: number } };
}

/** A mistake in a lesson, at its line. */
export class LessonError extends Error {
  constructor(
    readonly line: number,
    readonly what: string,
  ) {
    super(`line ${line}: ${what}`);
  }
}

/** How fast a scene plays where it does not say so: a hop of 0.1 s takes a second. */
const PACE = 0.1;
/** How fast a wait plays. */
const FAST = 1;

const markdown = unified().use(remarkParse).use(remarkGfm).use(remarkMath);
const html = unified()
  .use(remarkRehype)
  .use(linkTerms as never)
  .use(displayFormulas as never)
  .use(rehypeMaths as never)
  .use(rehypeStringify);

/**
 * Marks glossary terms, written `[quorum](term:quorum)`, for the page to turn into popovers. Also colors a word to match what it
 * names on the canvas, written `[read quorum](tone:read)`.
 */
function linkTerms() {
  const walk = (node: {
    tagName?: string;
    properties?: Record<string, unknown>;
    children?: unknown[];
  }): void => {
    const href = node.properties?.["href"];
    if (typeof href === "string" && href.startsWith("term:"))
      Object.assign(node, {
        tagName: "span",
        properties: { "data-term": href.slice("term:".length) },
      });
    if (typeof href === "string" && href.startsWith("tone:"))
      Object.assign(node, {
        tagName: "strong",
        properties: { "data-tone": href.slice("tone:".length) },
      });
    for (const child of node.children ?? []) walk(child as typeof node);
  };
  return walk;
}

/** A formula that is a paragraph of its own is displayed, also where it is written in one line. */
function displayFormulas() {
  interface Part {
    readonly tagName?: string;
    readonly properties?: Record<string, unknown>;
    readonly children?: readonly Part[];
  }
  const walk = ({ tagName, children = [] }: Part): void => {
    const [only, ...more] = children;
    const names = only?.properties?.["className"];
    if (
      tagName === "p" &&
      more.length === 0 &&
      Array.isArray(names) &&
      names.includes("math-inline")
    )
      only!.properties!["className"] = ["language-math", "math-display"];
    else for (const child of children) walk(child);
  };
  return walk;
}

function htmlOf(children: readonly Node[]): Html {
  const tree = html.runSync({ type: "root", children } as never);
  // A line never breaks between a number and its unit.
  return html
    .stringify(tree as never)
    .trim()
    .replaceAll(/(?<=\d) (?=%|m?s\b)/g, "\u00A0");
}

/** `[both](run:5-split?beside=set:mode:AP)` leads to that run in the laboratory, with these words in its address. */
function linkRuns(node: Node & { url?: string }, readRun: ReadRun): void {
  const [, name, words] = /^run:([^?]*)(?:\?(.*))?$/.exec(node.url ?? "") ?? [];
  if (name !== undefined) {
    const script = readRun(name);
    if (script === null) throw new LessonError(lineOf(node), `there is no run “${name}”`);
    const [, lesson] = /^scenario (\S+)/m.exec(script) ?? [];
    const packed = deflateRawSync(script).toString("base64url");
    node.url = `#/${lesson}?run=${packed}${words ? `&${words}` : ""}`;
  }
  for (const child of node.children ?? []) linkRuns(child, readRun);
}

function textOf(node: Node): string {
  return node.value ?? (node.children ?? []).map(textOf).join("");
}

const lineOf = (node: Node): number => node.position?.start.line ?? 0;

/** A heading and what stands under it, up to the next heading of its depth. */
interface Section {
  readonly heading: Node;
  readonly title: string;
  readonly directions: readonly Direction[];
  readonly body: readonly Node[];
}

interface Direction {
  readonly word: string;
  readonly rest: string;
  readonly line: number;
}

function sectionsOf(nodes: readonly Node[], depth: number): readonly Section[] {
  const starts = nodes.flatMap((node, i) =>
    node.type === "heading" && node.depth === depth ? [i] : [],
  );
  return starts.map((start, i) => {
    const heading = nodes[start]!;
    const inner = nodes.slice(start + 1, starts[i + 1] ?? nodes.length);
    const directed = inner[0] !== undefined && isDirections(inner[0]);
    return {
      heading,
      title: textOf(heading),
      directions: directed ? directionsOf(inner[0]!) : [],
      body: inner.slice(directed ? 1 : 0),
    };
  });
}

function isDirections({ type, children = [] }: Node): boolean {
  return (
    type === "paragraph" &&
    children.some((child) => child.type === "inlineCode") &&
    children.every((child) => child.type === "inlineCode" || textOf(child).trim() === "")
  );
}

function directionsOf(paragraph: Node): readonly Direction[] {
  return paragraph
    .children!.filter(({ type }) => type === "inlineCode")
    .map((code) => {
      const [word = "", ...rest] = code.value!.trim().split(/\s+/);
      return { word, rest: rest.join(" "), line: lineOf(code) };
    });
}

/** Takes the directions that are known here; any other is a mistake. */
function known(
  { directions }: Section,
  words: Readonly<Record<string, (rest: string, line: number) => void>>,
): void {
  for (const { word, rest, line } of directions) {
    const take = Object.hasOwn(words, word) ? words[word] : undefined;
    if (!take) {
      const list = Object.keys(words).join(", ");
      throw new LessonError(line, `“${word}” means nothing here; known are: ${list}`);
    }
    take(rest, line);
  }
}

function duration(text: string, line: number): number {
  const value = parseDuration(text);
  if (value === null) throw new LessonError(line, `“${text}” is no time; write it like 1.45s`);
  return value;
}

function number(text: string, line: number): number {
  const value = Number(text);
  if (text === "" || !Number.isFinite(value)) throw new LessonError(line, `“${text}” is no number`);
  return value;
}

/** `n1 20 40, n2 50 20`: places in per cent of the stage's width and height. */
function places(text: string, line: number): readonly ScenePlace[] {
  return text.split(",").map((one) => {
    const [id = "", x = "", y = "", ...more] = one.trim().split(/\s+/);
    if (y === "" || more.length > 0)
      throw new LessonError(line, `“${one.trim()}” is no place; write it like n1 20 40`);
    return { id, x: number(x, line) / 100, y: number(y, line) / 100 };
  });
}

const WAYS = ["leaves", "half-way", "arrives"] as const;

/** `1.4s`, `c1 returns`, `n5 becomes leader`, `n1>n2 half-way`, `n1>n2 arrives write x`. */
function stop(text: string, line: number): Stop {
  const at = parseDuration(text);
  if (at !== null) return { at };
  const [who = "", what = "", ...rest] = text.split(" ");
  if (what === "returns" && rest.length === 0) return { returns: who };
  if (what === "becomes" && rest.length > 0) return { becomes: rest.join(" "), node: who };
  const [from = "", to = ""] = who.split(">");
  const way = WAYS.find((candidate) => candidate === what);
  if (way && from !== "" && to !== "")
    return { from, to, way, label: rest.length === 0 ? null : rest.join(" ") };
  throw new LessonError(
    line,
    `“${text}” is nothing to stop at; write a time (1.4s), c1 returns, n5 becomes leader, or n1>n2 leaves, half-way or arrives`,
  );
}

/** `n1 n2 n1>n3`; `n1 n2 only` leaves the messages between them faint. */
function lights(text: string, line: number): Light {
  if (text === "") throw new LessonError(line, "nothing is lit; name nodes and ways: n1 n1>n2");
  const words = text.split(" ");
  return {
    nodes: words.filter((word) => !word.includes(">") && word !== "only"),
    ways: words.filter((word) => word.includes(">")),
    only: words.includes("only"),
  };
}

const READERS: Readonly<Record<string, Level>> = {
  "Student:": "student",
  "Like I’m five:": "five",
  "Like I'm five:": "five",
  "Expert:": "expert",
};

/** The text of a beat for each reader. A paragraph that begins with `**Expert:**` and what follows it is for experts. */
function textsOf(body: readonly Node[]): Beat["texts"] {
  const found = new Map<Level, Node[]>();
  let reader: Level = "student";
  for (const node of body) {
    const [first, next, ...more] = node.type === "paragraph" ? node.children! : [];
    const label = first?.type === "strong" ? READERS[textOf(first)] : undefined;
    let own = node;
    if (label) {
      reader = label;
      const start = next && { ...next, ...(next.value && { value: next.value.trimStart() }) };
      own = { ...node, children: start ? [start, ...more] : [] };
    }
    found.set(reader, [...(found.get(reader) ?? []), own]);
  }
  return Object.fromEntries([...found].map(([name, nodes]) => [name, htmlOf(nodes)]));
}

function beatOf(section: Section, { opens }: SceneRun, runs: ReadRun): Beat {
  let run: SceneRun | null = null;
  const moves: Move[] = [];
  let light: Light | null = null;
  let figures: readonly string[] | null = null;
  let shows: { readonly shows?: string | null } = {};
  known(section, {
    run: (name, line) => void (run = { script: runNamed(name, line, runs), opens }),
    opens: (rest, line) => {
      if (!run)
        throw new LessonError(line, "a beat opens a run of its own only: run NAME opens 1s");
      run = { ...run, opens: duration(rest, line) };
    },
    to: (rest, line) => void moves.push({ to: stop(rest, line), pace: null }),
    fast: (rest, line) => {
      const [, pace = FAST, end] = /^(?:(\d+) )?to (.+)$/.exec(rest) ?? [];
      if (end === undefined)
        throw new LessonError(line, "write it like: fast to 3.3s, or fast 4 to 40s");
      moves.push({ to: stop(end, line), pace: Number(pace) });
    },
    halt: () => void moves.push({ halt: true }),
    light: (rest, line) => {
      light = lights(rest, line);
    },
    figure: (rest) => {
      figures = rest === "none" ? [] : rest.split(" ");
    },
    show: (rest) => {
      shows = { shows: rest === "stage" ? null : rest };
    },
  });
  return {
    type: "beat",
    caption: section.title,
    run,
    moves,
    light,
    figures,
    ...shows,
    texts: textsOf(section.body),
  };
}

function questionOf(section: Section): Question {
  known(section, {});
  const list = section.body.find(({ type }) => type === "list");
  const answers = (list?.children ?? []).map(answerOf);
  const line = lineOf(section.heading);
  if (answers.length < 2) throw new LessonError(line, "a question needs at least two answers");
  if (answers.filter(({ right }) => right).length !== 1)
    throw new LessonError(line, "exactly one answer is right; mark it with [x]");
  const text = htmlOf(section.body.filter((node) => node !== list));
  const ask = section.title.replace(/^\?\s*/, "");
  return { type: "question", ask, text, answers: mixed(answers, ask) };
}

/** Authors write the right answer first; readers find it anywhere, and always in the same place. */
function mixed(answers: readonly Answer[], ask: string): readonly Answer[] {
  const wrong = answers.filter(({ right }) => !right);
  const place = ask.length % answers.length;
  return wrong.toSpliced(
    place,
    0,
    answers.find(({ right }) => right)!,
  );
}

/** `- [x] *Oslo.* Yes. Both have it.` */
function answerOf(item: Node): Answer {
  const [paragraph, ...more] = item.children ?? [];
  const [answer, next, ...rest] = paragraph?.children ?? [];
  if (typeof item.checked !== "boolean" || answer?.type !== "emphasis" || !next)
    throw new LessonError(lineOf(item), "write an answer like: - [x] *Oslo.* Yes, because …");
  const reply = { ...next, ...(next.value && { value: next.value.trimStart() }) };
  return {
    text: textOf(answer),
    right: item.checked,
    reply: htmlOf([{ type: "paragraph", children: [reply, ...rest] }, ...more]),
  };
}

const TURN = "Your turn: ";

/** A turn without an end of its own is over when its run is. */
function endOf(script: string): Micros {
  return (parseDuration(/^until (.+)$/m.exec(script)?.[1] ?? "") ?? LONG) + SPARE;
}

/** What was done late may still work out. */
const SPARE = 5_000_000;

/** How long a run without an end gives one to try. */
const LONG = 30_000_000;

/** `after 4.2s c2 RETURNS read: ok`, or without a time; `CALLS write then RETURNS write` for one after the other. */
function taskEvent(text: string, line: number): TaskEvent {
  const [, time, event] = /^after (\S+) (.+)$/.exec(text) ?? [];
  const events = (event ?? text).split(" then ");
  return { after: time === undefined ? 0 : duration(time, line), events };
}

function turnOf(section: Section, scene: SceneRun, runs: ReadRun): Exercise {
  const line = lineOf(section.heading);
  let { script, opens } = scene;
  let tools: readonly string[] = [];
  let until: Micros | null = null;
  let pace: number | null = null;
  let solution: readonly string[] = [];
  const goals: TaskEvent[] = [];
  const never: TaskEvent[] = [];
  const where: string[] = [];
  let figures: Pick<Exercise, "figures"> = {};
  known(section, {
    figure: (rest) => void (figures = { figures: rest.split(" ") }),
    run: (name, at) => void (script = runNamed(name, at, runs)),
    opens: (rest, at) => void (opens = duration(rest, at)),
    tools: (rest) => void (tools = rest.split(/,\s*/)),
    goal: (rest, at) => void goals.push(taskEvent(rest, at)),
    never: (rest, at) => void never.push(taskEvent(rest, at)),
    where: (rest) => void where.push(rest),
    until: (rest, at) => void (until = duration(rest, at)),
    pace: (rest, at) => void (pace = number(rest, at)),
    solution: (rest) => void (solution = rest.split(/;\s*/)),
  });
  if (tools.length === 0 || solution.length === 0 || goals.length + never.length === 0)
    throw new LessonError(line, "a turn names its tools, its goal and a solution");
  if (never.length > 0 !== (until !== null))
    throw new LessonError(line, "“never” and “until” belong together: so long it must go well");
  const [task, ...done] = section.body;
  if (!task || done.length === 0)
    throw new LessonError(line, "say what is to be done, and in a second paragraph what it shows");
  const title = section.title.slice(TURN.length);
  return {
    title,
    task: htmlOf([task]),
    done: htmlOf(done),
    script: `${script.replace(/^until .*\n/m, "")}until ${formatDuration(opens)}\n`,
    tools,
    goals,
    where,
    never,
    until,
    ...figures,
    ends: until ?? endOf(script),
    acts: Math.max(opens, ...solution.map((item) => duration(item.split(" ")[1] ?? "", line))),
    pace,
    solution,
  };
}

/** Reads a run's script, without its comments. */
export type ReadRun = (name: string) => string | null;

function runNamed(name: string, line: number, readRun: ReadRun): string {
  const script = readRun(name);
  if (script === null) throw new LessonError(line, `there is no run “runs/${name}.txt”`);
  return script;
}

function sceneOf(section: Section, readRun: ReadRun): LessonScene {
  const line = lineOf(section.heading);
  let script = "";
  let scene = {
    opens: 0,
    pace: PACE,
    stage: null as LessonScene["stage"],
    rings: [] as LessonScene["rings"],
    figures: [] as readonly string[],
    shows: null as string | null,
  };
  known(section, {
    run: (name, at) => void (script = runNamed(name, at, readRun)),
    opens: (rest, at) => void (scene = { ...scene, opens: duration(rest, at) }),
    pace: (rest, at) => void (scene = { ...scene, pace: number(rest, at) }),
    stage: (rest, at) => void (scene = { ...scene, stage: places(rest, at) }),
    rings: (rest) => void (scene = { ...scene, rings: rest === "all" ? rest : rest.split(" ") }),
    figure: (rest) => void (scene = { ...scene, figures: rest.split(" ") }),
    show: (rest) => void (scene = { ...scene, shows: rest }),
  });
  if (script === "") throw new LessonError(line, "the scene names no run; write: run 1-name");
  if (section.body[0] && section.body[0].type !== "heading")
    throw new LessonError(lineOf(section.body[0]), "text belongs under a beat’s heading (###)");
  const parts: ScenePart[] = [];
  let turn: Exercise | null = null;
  const run = { script, opens: scene.opens };
  for (const part of sectionsOf(section.body, 3))
    if (part.title.startsWith(TURN)) turn = turnOf(part, run, readRun);
    else parts.push(part.title.startsWith("?") ? questionOf(part) : beatOf(part, run, readRun));
  if (parts.length === 0) throw new LessonError(line, "the scene has no beat");
  return { title: section.title, script, ...scene, parts, turn };
}

const REMEMBER = "Remember this";
const EXAM = "Exam questions";
const LECTURE = "For the lecture";

/** A paragraph in bold is a question; what follows it, up to the next, the answer. */
function examOf({ body }: Section): readonly ExamQuestion[] {
  const asks = body.flatMap((node, i) =>
    node.type === "paragraph" && node.children![0]?.type === "strong" && node.children!.length === 1
      ? [i]
      : [],
  );
  return asks.map((at, i) => ({
    question: htmlOf(body[at]!.children![0]!.children!),
    answer: htmlOf(body.slice(at + 1, asks[i + 1] ?? body.length)),
  }));
}

/** The beats that the column “Play” names: `1.1, 1.3`, `2.1 to 3.2`. */
function playListOf(
  lecture: Section | undefined,
  scenes: readonly LessonScene[],
): readonly string[] {
  const beats = scenes.flatMap(({ parts }, scene) =>
    parts.filter(({ type }) => type === "beat").map((_, beat) => `${scene + 1}.${beat + 1}`),
  );
  const rows = lecture?.body.find(({ type }) => type === "table")?.children;
  if (!rows) return beats;
  const named = rows.flatMap((row) => {
    const indexOf = (place: string): number => {
      if (beats.includes(place)) return beats.indexOf(place);
      throw new LessonError(
        lineOf(row),
        `there is no beat ${place}; there are ${beats.join(", ")}`,
      );
    };
    const ranges = textOf(row.children![1] ?? row).matchAll(/(\d+\.\d+)(?: to (\d+\.\d+))?/g);
    return [...ranges].flatMap(([, from, to = from]) =>
      beats.slice(indexOf(from!), indexOf(to!) + 1),
    );
  });
  return beats.filter((beat) => named.includes(beat));
}

/** Reads a lesson. @throws LessonError with the line that is wrong */
export function readLesson(text: string, readRun: ReadRun): SceneLesson {
  const { children } = markdown.parse(text) as Node as { readonly children: readonly Node[] };
  for (const child of children) linkRuns(child, readRun);
  const [whole] = sectionsOf(children, 1);
  if (!whole) throw new LessonError(1, "a lesson begins with its title: # Quorums");
  const sections = sectionsOf(whole.body, 2);
  const named = (title: string): Section | undefined =>
    sections.find((section) => section.title === title);
  const others = [REMEMBER, EXAM, LECTURE];
  const [remember, exam, lecture] = others.map(named);
  if (!remember || !exam)
    throw new LessonError(lineOf(whole.heading), `“${REMEMBER}” or “${EXAM}” is missing`);
  const start = whole.body.findIndex((node) => node.type === "heading");
  const scenes = sections
    .filter(({ title }) => !others.includes(title))
    .map((section) => sceneOf(section, readRun));
  return {
    title: whole.title,
    question: htmlOf(whole.body.slice(0, start)),
    scenes,
    remember: htmlOf(remember.body),
    exam: examOf(exam),
    lecture: lecture ? htmlOf(lecture.body) : null,
    playList: playListOf(lecture, scenes),
  };
}

/** Reads runs from the folder beside a lesson. */
export function runsBeside(file: string): ReadRun {
  return (name) => {
    const run = join(dirname(file), "runs", `${name}.txt`);
    if (!/^[\w-]+$/.test(name) || !existsSync(run)) return null;
    const lines = readFileSync(run, "utf8")
      .split("\n")
      .map((line) => line.replace(/(^|\s)#.*$/, "").trimEnd());
    return `${lines.filter((line) => line !== "").join("\n")}\n`;
  };
}

export function lessons(): Plugin {
  return {
    name: "netsplit:lessons",
    enforce: "pre",
    transform: {
      filter: { id: /\/lesson\.md$/ },
      handler(text, file) {
        const runs = join(dirname(file), "runs");
        if (existsSync(runs))
          for (const run of readdirSync(runs)) this.addWatchFile(join(runs, run));
        try {
          return {
            code: `export default ${JSON.stringify(readLesson(text, runsBeside(file)))};`,
            map: null,
          };
        } catch (error) {
          if (error instanceof LessonError) return this.error(`${file}:${error.message}`);
          throw error;
        }
      },
    },
  };
}

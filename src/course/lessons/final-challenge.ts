/** Parses `final-challenge.md`. docs/final-challenges.md describes the notation. */
import type {
  FinalChallenge,
  Measure,
  PlanOption,
  PlanQuestion,
  Round,
  RoundCheck,
  ScheduleMark,
  Scoring,
  ScriptLine,
} from "../../sdk/teaching/final-challenge.ts";
import { moveTimeOf } from "../../sdk/teaching/plan.ts";
import type { Html, Setting } from "../../sdk/teaching/scenes.ts";
import { SECOND, type Micros } from "../../sim/time.ts";
import { LessonError } from "./error.ts";
import {
  applyDirectives,
  bindSpaces,
  duration,
  hasLabel,
  lineOf,
  number,
  parseDirectives,
  renderHtml,
  renderParagraph,
  splitSections,
  textOf,
  type Node,
  type Section,
} from "./markdown.ts";
import { parseHints, taskEvent } from "./parse.ts";
import { scriptLines } from "./source.ts";
import { DEFAULT_SETTING, parseSetting } from "./staging.ts";
import { splitExerciseText } from "./text.ts";

/** The lengths, in characters, that fit on a phone. `options` is for all the labels of one question together. */
const MAX_LENGTH = {
  instruction: 110,
  options: 44,
  help: 90,
  round: 20,
  mark: 18,
  check: 70,
  hint: 130,
  watch: 130,
  takeaway: 140,
};
const TAKEAWAY_LABEL = "Cleared:";
/** The least and the most items in each list. */
const COUNTS = { questions: [2, 4], options: [2, 5], rounds: [2, 4], checks: [1, 3] } as const;
/** Unless a round sets its pace, it takes this many wall seconds. */
const ROUND_SECONDS = 5;

/** What the rounds take from the top of the file. */
interface Shared {
  readonly setting: Setting;
  readonly lines: readonly ScriptLine[];
  readonly marks: readonly ScheduleMark[];
  readonly linger: Micros | null;
  readonly measure: Measure | null;
}

/** Compiles the syntax tree of a `final-challenge.md`. @throws LessonError if it's malformed. */
export function readFinalChallenge(root: Node): FinalChallenge {
  const [whole] = splitSections(root.children!, 1);
  if (!whole) throw new LessonError(1, "a final challenge must begin with its task: # Keep…");
  const line = lineOf(whole.heading);
  const sections = splitSections(whole.body, 2);
  if (sections.map(({ title }) => title).join() !== "Plan,Rounds,Gold")
    throw new LessonError(line, "the sections must be “Plan,” “Rounds,” and “Gold”");
  const [plan, rounds, gold] = sections as [Section, Section, Section];
  const top = whole.body.slice(0, whole.body.indexOf(plan.heading));
  const words = new Map<string, string>();
  const keep = (word: string) => (rest: string) => void words.set(word, rest);
  const marks: ScheduleMark[] = [];
  const setting = parseSetting(
    whole,
    () => null,
    // The script stands in for the one that each plan will supply, and a pace of 0 leaves the pace to each round.
    { ...DEFAULT_SETTING, script: "\n", pace: 0 },
    {
      ...Object.fromEntries(
        ["score", "silver", "gold", "linger"].map((word) => [word, keep(word)]),
      ),
      mark: (rest, at) => void marks.push(parseMark(rest, at)),
    },
  );
  const { scoring, measure } = parseScoring(words, line);
  const linger = words.has("linger") ? duration(words.get("linger")!, line) : null;
  const shared = { setting, lines: scriptIn(top), marks, linger, measure };
  if (!shared.lines[0]?.text.startsWith("scenario "))
    throw new LessonError(line, "the briefing needs a script that starts like: scenario quorum");
  const roundSections = counted("rounds", splitSections(rounds.body, 3), rounds.heading);
  return {
    task: renderParagraph(whole.heading.children!),
    briefing: renderHtml(top.filter(({ type }) => type !== "code")),
    questions: counted("questions", splitSections(plan.body, 3), plan.heading).map((question) =>
      parseQuestion(question, roundSections.length),
    ),
    rounds: roundSections.map((round) => parseRound(round, shared, round === roundSections.at(-1))),
    scoring,
    done: renderHtml(gold.body),
  };
}

/** Parses `score Average wait: wait RETURNS`, `silver 0.45 s`, and `gold 0.30 s`. */
function parseScoring(words: ReadonlyMap<string, string>, line: number) {
  const [, label, source] = /^([^:]+): (.+)$/.exec(words.get("score") ?? "") ?? [];
  const [silver, gold] = ["silver", "gold"].map((word) =>
    /^(\D*)(\d+(?:\.(\d+))?)(.*)$/.exec(words.get(word) ?? ""),
  );
  if (!label || !source || !silver || !gold)
    throw new LessonError(
      line,
      "give a score and its medals, like: score Bill: cost, silver $9, gold $7",
    );
  const measure = source === "cost" ? null : parseMeasure(source, line);
  const scoring: Scoring = {
    label,
    prefix: gold[1]!,
    suffix: gold[4]!.replace(" ", "\u00A0"),
    decimals: gold[3]?.length ?? 0,
    type: !measure ? "cost" : measure.type === "count" ? "total" : "average",
    silver: Number(silver[2]),
    gold: Number(gold[2]),
  };
  return { scoring, measure };
}

function parseMeasure(text: string, line: number): Measure {
  const [, type, rest] = /^(count|time|wait|metric) (.+)$/.exec(text) ?? [];
  if (rest === undefined)
    throw new LessonError(
      line,
      `“${text}” must be count EVENT, time EVENT, wait EVENT, or metric ID`,
    );
  if (type === "metric") return { type, id: rest };
  const event = taskEvent(rest, line);
  if (type !== "time" && event.events.length > 1)
    throw new LessonError(line, `“${type}” takes one event, without “then”`);
  return { type: type as "count" | "time" | "wait", event };
}

/** Parses `mark Bob votes: 1.2s p1 note voted`. */
function parseMark(rest: string, line: number): ScheduleMark {
  const [, text, time, event] = /^([^:]+): (\S+) (.+)$/.exec(rest) ?? [];
  if (!text || text.length > MAX_LENGTH.mark)
    throw new LessonError(
      line,
      `a mark has a label of at most ${MAX_LENGTH.mark} characters, a time, and an event, like: mark A crashes: 2s n1 CRASHES`,
    );
  return { at: duration(time!, line), text, event: event! };
}

function parseQuestion(section: Section, roundCount: number): PlanQuestion {
  const { heading, title, body } = section;
  let firstRound = 0;
  let isTimed = false;
  let icon: string | null = null;
  let handle: string | null = null;
  const subjects: string[] = [];
  applyDirectives(section, {
    from: (rest, at) => void (firstRound = parseFirstRound(rest, roundCount, at)),
    timed: () => void (isTimed = true),
    icon: (rest) => void (icon = rest),
    drag: (rest) => void (handle = rest),
    click: (rest) => void subjects.push(rest),
  });
  const [instruction, list] = body;
  if (instruction?.type !== "paragraph" || body.length !== 2)
    throw new LessonError(lineOf(heading), "a question has an instruction and a list of options");
  checkLength("instruction", textOf(instruction), instruction);
  const items = counted("options", list!.children ?? [], heading);
  const initial = items.findIndex(({ checked }) => checked);
  if (initial < 0) throw new LessonError(lineOf(heading), "mark the initial option with [x]");
  const options = items.map((item) => parseOption(item, subjects));
  checkLength("options", options.map(({ label }) => label).join("  "), heading);
  if (isTimed && new Set(options.map(moveTimeOf)).size < options.length)
    throw new LessonError(lineOf(heading), "each option of a timed question needs its own time");
  return {
    label: title,
    instruction: renderHtml([instruction]),
    firstRound,
    options,
    initial,
    isTimed,
    icon,
    handle,
  };
}

/** Parses the rest of `from round 2`, and returns the round's index. */
function parseFirstRound(rest: string, roundCount: number, line: number): number {
  const round = Number(/^round (\d+)$/.exec(rest)?.[1]);
  if (round >= 1 && round <= roundCount) return round - 1;
  throw new LessonError(line, `name a round from 1 to ${roundCount}, like: from round 2`);
}

/** Parses an option's label in italics, its directives, and its help. It inherits its question's `subjects`. */
function parseOption(item: Node, inherited: readonly string[]): PlanOption {
  const [label, ...nodes] = item.children?.[0]?.children ?? [];
  if (label?.type !== "emphasis")
    throw new LessonError(lineOf(item), "write an option like: - [ ] _Two_ `do set r 2`");
  const { directives, text } = splitItem(nodes);
  const lines: ScriptLine[] = [];
  const subjects = [...inherited];
  let cost = 0;
  let icon: string | null = null;
  applyDirectives(
    { directives },
    {
      do: (rest, at) => void lines.push(...rest.split(/;\s*/).map((one) => scriptLine(one, at))),
      cost: (rest, at) => void (cost = number(rest, at)),
      icon: (rest) => void (icon = rest),
      click: (rest) => void subjects.push(rest),
    },
  );
  checkLength("help", text, item);
  return { label: bindSpaces(textOf(label)), help: text, lines, cost, icon, subjects };
}

function parseRound(section: Section, shared: Shared, isLast: boolean): Round {
  const { heading, title } = section;
  let { linger, measure } = shared;
  let ends = 0;
  let icon: string | null = null;
  const marks = [...shared.marks];
  const setting = parseSetting(section, () => null, shared.setting, {
    ends: (rest, at) => void (ends = duration(rest, at)),
    icon: (rest) => void (icon = rest),
    linger: (rest, at) => void (linger = duration(rest, at)),
    mark: (rest, at) => void marks.push(parseMark(rest, at)),
    measure: (rest, at) => void (measure = rest === "none" ? null : parseMeasure(rest, at)),
  });
  if (ends <= setting.opens)
    throw new LessonError(lineOf(heading), "a round needs an end after it opens, like: ends 4s");
  const { watch, rest } = splitExerciseText(section.body.filter(({ type }) => type !== "code"));
  const [checks, hints, ...more] = rest;
  if (watch === null || checks?.ordered !== false || !hints?.ordered)
    throw new LessonError(
      lineOf(heading),
      "a round has a Watch line, a bulleted list of checks, and a numbered list of hints",
    );
  checkLength("round", title, heading);
  checkLength("watch", watch, heading);
  for (const hint of hints.children!) {
    const { text, directives } = splitItem(hint.children![0]!.children!);
    checkLength("hint", text, hint);
    if (directives.some(({ word }) => word !== "if" && word !== "else"))
      throw new LessonError(lineOf(hint), "a round’s hint takes only “if” or “else”");
  }
  const pace = setting.pace || (ends - setting.opens) / SECOND / ROUND_SECONDS;
  return {
    title,
    icon,
    watch,
    setting: { ...setting, script: "", pace },
    lines: [...shared.lines, ...scriptIn(section.body)],
    ends,
    linger,
    marks,
    checks: counted("checks", checks.children!, heading).map(parseCheck),
    hints: parseHints(hints),
    takeaway: parseTakeaway(more, isLast, heading),
    measure,
  };
}

/** Parses what follows a round's hints, which is a “Cleared:” paragraph unless the round is the last one. */
function parseTakeaway(nodes: readonly Node[], isLast: boolean, heading: Node): Html {
  const [paragraph] = nodes;
  if (isLast && !paragraph) return "";
  if (isLast || !paragraph || nodes.length > 1 || !hasLabel(paragraph, TAKEAWAY_LABEL))
    throw new LessonError(
      lineOf(heading),
      `every round but the last ends with one paragraph that starts with **${TAKEAWAY_LABEL}**`,
    );
  checkLength("takeaway", textOf(paragraph).slice(TAKEAWAY_LABEL.length).trim(), paragraph);
  return renderParagraph(paragraph.children!.slice(1));
}

function parseCheck(item: Node): RoundCheck {
  const { directives, text } = splitItem(item.children?.[0]?.children ?? []);
  const found: RoundCheck[] = [];
  const event = (type: "goal" | "never") => (rest: string, at: number) =>
    void found.push({ type, event: taskEvent(rest, at), text });
  const limit = (type: "at-most" | "at-least") => (rest: string, at: number) => {
    const [amount = "", ...words] = rest.split(" ");
    found.push({
      type,
      limit: number(amount, at),
      measure: parseMeasure(words.join(" "), at),
      text,
    });
  };
  applyDirectives(
    { directives },
    {
      goal: event("goal"),
      never: event("never"),
      "at-most": limit("at-most"),
      "at-least": limit("at-least"),
    },
  );
  if (found.length !== 1 || text === "")
    throw new LessonError(lineOf(item), "a check has one directive, and then a sentence");
  checkLength("check", text, item);
  return found[0]!;
}

/** Splits the contents of a list item into its directives and its plain text. */
function splitItem(nodes: readonly Node[]) {
  const words = nodes.filter(({ type }) => type !== "inlineCode").map(textOf);
  return {
    directives: parseDirectives({ type: "paragraph", children: nodes }),
    text: bindSpaces(words.join("").trim()),
  };
}

/** Returns the script lines in the fenced code blocks among `nodes`. */
function scriptIn(nodes: readonly Node[]): readonly ScriptLine[] {
  return nodes
    .filter(({ type }) => type === "code")
    .flatMap((block) =>
      scriptLines(block.value!).map(({ text, line }) => scriptLine(text, lineOf(block) + line)),
    );
}

function scriptLine(text: string, line: number): ScriptLine {
  const [word, time = ""] = text.split(" ");
  return { at: word === "at" ? duration(time, line) : null, text };
}

/** Returns `items`. @throws LessonError if there are too few or too many. */
function counted<T>(what: keyof typeof COUNTS, items: readonly T[], where: Node): readonly T[] {
  const [least, most] = COUNTS[what];
  if (items.length < least || items.length > most)
    throw new LessonError(
      lineOf(where),
      `there must be ${least} to ${most} ${what} here, not ${items.length}`,
    );
  return items;
}

function checkLength(what: keyof typeof MAX_LENGTH, { length }: string, where: Node): void {
  if (length > MAX_LENGTH[what])
    throw new LessonError(
      lineOf(where),
      `the ${what} text can have at most ${MAX_LENGTH[what]} characters, but this has ${length}`,
    );
}

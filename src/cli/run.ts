import type { Script } from "../kernel/intervention.ts";
import { UNCHANGEABLE } from "../kernel/driver.ts";
import { Run } from "../kernel/run.ts";
import { parseActions, parseScript, scenarioOf, ScriptError } from "../kernel/script.ts";
import { printStep } from "../kernel/script-text.ts";
import { parseDuration, SECOND, type Micros } from "../kernel/time.ts";
import { vocabularyOf, type Vocabulary } from "../kernel/vocabulary.ts";
import { unknownWord } from "../kernel/words.ts";
import { playsRecording } from "../recording/kinds.ts";
import { openRecording } from "../recording/open.ts";
import { LARGEST } from "../recording/read.ts";
import { recordingOfTrace } from "../recording/traces.ts";
import type { Flags } from "./flags.ts";
import { happenedIn, type Happened } from "./happened.ts";
import { scenarioNamed, shelf } from "./lessons.ts";
import { outcomeOf, type RunOutcome } from "./outcome.ts";
import { readScript, readScriptFile } from "./script-source.ts";
import { UsageError } from "./usage.ts";
import { writeHistory } from "./write-history.ts";

const DEFAULT_SPAN = 30 * SECOND;

/** `run <lesson> …`: plays the script that the flags describe. @throws UsageError, ScriptError */
export async function runCommand(flags: Flags): Promise<RunOutcome & Happened> {
  const file = flags.one("script");
  const text = file === null ? null : readScriptFile(file);
  if (text !== null && playsRecording(text))
    throw new UsageError(`${UNCHANGEABLE}; “replay” plays it`);
  const [named, ...more] = flags.words;
  if (more.length > 0) throw new UsageError(`run takes one lesson, not also “${more[0]}”`);
  const id = named ?? (text === null ? null : scenarioOf(text));
  if (id === null) throw new UsageError("run needs a lesson, like “run cap”");
  const scenario = await scenarioNamed(id);
  const vocabulary = vocabularyOf(scenario);
  const base: Script =
    text === null
      ? { scenario: id, seed: 1, knobs: {}, rules: {}, steps: [] }
      : parseScript(text, vocabulary);
  if (base.scenario !== id)
    throw new UsageError(`${file} is a script of ${base.scenario}, not of ${id}`);
  const script = withFlags(base, flags, vocabulary);
  const span = flags.one("for");
  const until = span === null ? (script.until ?? DEFAULT_SPAN) : duration(span);
  const run = new Run(scenario, script);
  run.seek(until);
  writeHistory(flags, run);
  return { ...outcomeOf(run), ...happenedIn(flags, run) };
}

/** What a replay came to. */
export interface Replayed extends RunOutcome, Happened {
  /** Null where the script has no hash. */
  readonly hashMatches: boolean | null;
  /** Where a real system's recording was played: its product and release. */
  readonly recorded?: string;
}

/** `replay <file or link>`: plays a recording to its end and compares. @throws UsageError, ScriptError */
export async function replayCommand(flags: Flags): Promise<Replayed> {
  const [source, ...more] = flags.words;
  if (source === undefined || more.length > 0)
    throw new UsageError("replay takes one script file or one link");
  const text = readScript(source, LARGEST);
  const recording = playsRecording(text)
    ? text
    : scenarioOf(text) === null && recordingOfTrace(text);
  if (recording) return replayRecording(recording, flags);
  const id = scenarioOf(text);
  if (id === null)
    throw new ScriptError(
      0,
      "the recording names no scenario; its first line should be like “scenario cap”",
    );
  const scenario = await scenarioNamed(id);
  const script = parseScript(text, vocabularyOf(scenario));
  const run = new Run(scenario, script);
  run.seek(script.until ?? DEFAULT_SPAN);
  writeHistory(flags, run);
  return {
    ...outcomeOf(run),
    ...happenedIn(flags, run),
    hashMatches: script.hash === undefined ? null : script.hash === run.hash(),
  };
}

async function replayRecording(text: string, flags: Flags): Promise<Replayed> {
  const { scenario, script } = await openRecording(text, shelf);
  const { product, release, duration } = scenario.recorded.facts;
  const run = new Run(scenario, script);
  run.seek(script.until ?? duration);
  writeHistory(flags, run);
  const recorded = `${product} ${release}`.trim();
  return { ...outcomeOf(run), ...happenedIn(flags, run), hashMatches: null, recorded };
}

/** A script with the settings, actions and seed that flags give. @throws UsageError, ScriptError */
export function withFlags(base: Script, flags: Flags, vocabulary: Vocabulary): Script {
  const knobs = { ...base.knobs };
  for (const setting of flags.many("set")) {
    const [knob, value] = setting.split("=", 2) as [string, string | undefined];
    if (value === undefined)
      throw new UsageError(`--set is written --set mode=AP, not “${setting}”`);
    const values = Object.hasOwn(vocabulary.knobs, knob) ? vocabulary.knobs[knob]! : null;
    if (!values) throw new UsageError(unknownWord("knob", knob, Object.keys(vocabulary.knobs)));
    if (!values.includes(value))
      throw new UsageError(unknownWord(`value of ${knob}`, value, values));
    knobs[knob] = value;
  }
  const rules = { ...base.rules };
  for (const rule of flags.many("rule-off")) {
    if (!vocabulary.rules.includes(rule))
      throw new UsageError(unknownWord("rule", rule, vocabulary.rules));
    rules[rule] = false;
  }
  const why = vocabulary.validateSettings(vocabulary.start({ knobs, rules }));
  if (why !== null) throw new UsageError(why);
  const given = flags.one("seed");
  const seed = given === null ? base.seed : seedOf(given);
  const there = vocabulary.under(knobs, seed);
  checkSteps(base, knobs, there);
  const lines = flags.many("do");
  const actions = lines.length === 0 ? [] : parseActions(lines.join("\n"), there, 0);
  const steps = [...base.steps, ...actions].sort((a, b) => a.at - b.at);
  return { ...base, knobs, rules, steps, seed };
}

/** The file's steps must make sense under what the flags choose before the start. */
function checkSteps(base: Script, knobs: Script["knobs"], vocabulary: Vocabulary): void {
  const changed = vocabulary.atStart.filter((knob) => knobs[knob] !== base.knobs[knob]);
  if (changed.length === 0) return;
  const conditions = (base.initially ?? []).map((what) => ({ at: 0, what }));
  for (const step of [...conditions, ...base.steps]) {
    try {
      parseActions(printStep(step), vocabulary, 0);
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error;
      const given = changed.map((knob) => `--set ${knob}=${knobs[knob]}`).join(" ");
      throw new UsageError(`with ${given}, “${printStep(step)}” is not possible: ${error.what}`);
    }
  }
}

function seedOf(text: string): number {
  const seed = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (!Number.isSafeInteger(seed))
    throw new UsageError(
      `“${text}” is no seed: a whole number from 0 to ${Number.MAX_SAFE_INTEGER}`,
    );
  return seed;
}

function duration(text: string): Micros {
  const time = parseDuration(text);
  if (time === null)
    throw new UsageError(`--for “${text}” is no time; write 30s, 2.5s or 200ms, at most a day`);
  return time;
}

/**
 * Checks claims, which are assertions written as comments in a lesson's run script, by playing the script.
 *
 *     #= 1.4s n1 [x Oslo]                    At 1.4 s, n1 shows this text in a cell, caption, role, field, or timer.
 *     #= 1.4s n1 nothing                     At 1.4 s, n1 shows no cells, caption, or badge.
 *     #= 1.4s way n1 → n2 “write x Oslo”     At 1.4 s, this message is in flight.
 *     #try => c1 RETURNS write Oslo: ok      This event occurs, as printed by `netsplit run --events`.
 *     #try at 1s crash n1; at 2s heal => …   The event occurs when these interventions are added.
 *     #try at 1s crash n1 => never …         The event doesn't occur. Limit it with `never after 2s` or `never before 2s`.
 *     #alike n5 0.9s 1.5s without crash n1   In this interval, n5 receives the same messages without that intervention.
 *     #beside mode AP                        Later claims apply to the same script, started with this parameter value.
 *
 * A claim's words must appear consecutively in the line that it matches, except that comma-separated parts and the
 * fields of a log event can appear anywhere in it. Start an ordinary comment with “# ” and a capital letter.
 */
import type { Script, TimedIntervention } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { formatEvent, formatTime, summarizeWorld } from "../view/run-text.ts";
import type { LessonScenario } from "../lesson-scenario.ts";
import { formatIntervention, formatScript } from "../../sim/script-text.ts";
import { parseActions, parseScript, ScriptError } from "../../sim/script.ts";
import { parseDuration, SECOND, type Micros } from "../../sim/time.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { unknownWord } from "../../sim/suggest.ts";

/** The result of checking one claim. */
export interface CheckedClaim {
  /** The claim's line number, starting at 1. */
  readonly line: number;
  readonly claim: string;
  readonly holds: boolean;
  /** What actually happened in the run, for the error message if the claim fails. */
  readonly instead: string;
}

/** An example of each kind of claim, for error messages. */
const EXAMPLES = {
  "=": "#= 1.4s n1 [x Oslo]",
  try: "#try at 1s crash n1 => c1 RETURNS write Oslo: ok",
  alike: "#alike n5 0.9s 1.5s without crash n1",
  beside: "#beside mode AP",
} as const;
type Kind = keyof typeof EXAMPLES;

/** How long to play a script that has no `until` line. */
const DEFAULT_DURATION = 10 * SECOND;

/** Thrown for a malformed claim. `checkClaims` adds the line number. */
class ClaimError extends Error {}

type Verdict = Pick<CheckedClaim, "holds" | "instead">;

/**
 * Checks every claim in a script's comments.
 * @throws ScriptError with the line number if the script or a claim is malformed.
 */
export function checkClaims(scenario: LessonScenario, text: string): CheckedClaim[] {
  const script = parseScript(text, scriptSchemaOf(scenario));
  let player = new Player(scenario, script);
  const checked: CheckedClaim[] = [];
  text.split(/\r?\n/).forEach((claim, i) => {
    const line = i + 1;
    try {
      const read = readKind(claim);
      if (read === null) return;
      const [kind, rest] = read;
      if (kind === "beside") player = new Player(scenario, withParameter(script, rest));
      else checked.push({ line, claim: claim.trim(), ...CHECKS[kind](player, rest) });
    } catch (error) {
      if (error instanceof ClaimError) throw new ScriptError(line, error.message);
      if (error instanceof ScriptError) throw new ScriptError(line, error.what);
      throw error;
    }
  });
  return checked;
}

/**
 * Splits a script line into the kind of claim (such as `#try` or `#=`) and the remaining text. Returns null if the line
 * isn't a claim.
 */
function readKind(line: string): [kind: Kind, rest: string] | null {
  const known = Object.keys(EXAMPLES);
  const found = /^\s*#(?:\s*(=|try|alike|beside)(?!\S)|(\S+))(.*)$/.exec(line);
  if (found) {
    const word = found[1] ?? found[2]!;
    if (!known.includes(word))
      throw new ClaimError(
        `${unknownWord("claim", word, known)} Start an ordinary comment with “# ”`,
      );
    return [word as Kind, found[3]!.trim()];
  }
  if (/^[^#]*\S\s*#(?:=|try|alike|beside)(?!\S)/.test(line))
    throw new ClaimError("a claim must be on its own line");
  return null;
}

/** Returns a copy of the script that starts with the given parameter value, such as `mode AP`. */
function withParameter(script: Script, setting: string): Script {
  const [parameter, value, ...more] = setting.split(/\s+/);
  if (!parameter || value === undefined || more.length > 0) throw malformed("beside");
  return { ...script, parameters: { ...script.parameters, [parameter]: value } };
}

function malformed(kind: Kind): ClaimError {
  return new ClaimError(`write this claim like “${EXAMPLES[kind]}”`);
}

function timeOf(word: string, kind: Kind): Micros {
  const time = parseDuration(word);
  if (time === null) throw new ClaimError(`“${word}” isn’t a time; ${malformed(kind).message}`);
  return time;
}

/**
 * A trace event formatted as a line of text, with its time. `receiver` is set only if the event is a message delivery.
 */
interface Line {
  readonly time: Micros;
  readonly text: string;
  readonly receiver: string | null;
}

/**
 * Runs a script and variations of it that have different interventions. The beginning that the runs have in common is
 * simulated only once.
 */
class Player {
  readonly run: Run<LessonScenario>;
  private readonly until: Micros;

  constructor(
    scenario: LessonScenario,
    readonly script: Script,
  ) {
    const { hash: _, ...unrecorded } = script;
    this.run = new Run(scenario, parseScript(formatScript(unrecorded), scriptSchemaOf(scenario)));
    this.until = script.until ?? DEFAULT_DURATION;
  }

  /** Returns the run of the original script, positioned at the given time. */
  at(time: Micros): Run<LessonScenario> {
    this.run.adopt(this.script.steps, time, "");
    return this.run;
  }

  /** Runs the script with `steps` in place of its own timed interventions, and returns every trace event as text. */
  lines(steps: readonly TimedIntervention[]): Line[] {
    const { run, script } = this;
    const { hash: _, ...changed } = { ...script, steps };
    // Round-trip through the parser to validate the combined interventions.
    parseScript(formatScript(changed), scriptSchemaOf(run.scenario));
    run.adopt(steps, this.until, "");
    return run.events(1, run.world.lastEvent).map((event) => ({
      time: event.time,
      text: formatEvent(event, run.scenario),
      receiver: event.type === "deliver" ? event.node : null,
    }));
  }

  node(word: string, ...more: string[]): string {
    const known = [...this.run.scenario.nodes.map(({ id }) => id), ...more];
    if (!known.includes(word)) throw new ClaimError(unknownWord("node", word, known));
    return word;
  }
}

const CHECKS: Readonly<
  Record<Exclude<Kind, "beside">, (player: Player, claim: string) => Verdict>
> = {
  "="(player, claim) {
    const [, when, where, what] = /^(\S+)\s+(\S+)\s+(\S.*)$/.exec(claim) ?? [];
    if (when === undefined || where === undefined || what === undefined) throw malformed("=");
    const time = timeOf(when, "=");
    player.node(where, "way");
    const { world, scenario } = player.at(time);
    const { nodes, messages } = summarizeWorld(world, scenario);
    const node = nodes.find(({ id }) => id === where);
    const there = node
      ? [node.role, node.shown, node.fields.join("; "), node.timers.join(", ")]
      : messages;
    const bare = node ? node.shown === "" : messages.length === 0;
    return {
      holds: what === "nothing" ? bare : there.some((text) => matchesClaim(text, what)),
      instead: there.filter((text) => text !== "").join(" | "),
    };
  },

  try(player, claim) {
    const [, actions, never, side, when, what] =
      /^(.*?)\s*=>\s*(?:(never)\s+(?:(after|before)\s+(\S+)\s+)?)?(\S.*)$/.exec(claim) ?? [];
    if (actions === undefined || what === undefined) throw malformed("try");
    const limit = when === undefined ? 0 : timeOf(when, "try");
    const lines = player
      .lines([...player.script.steps, ...actionsOf(player, actions)].sort((a, b) => a.at - b.at))
      .filter(({ time }) => (side === "before" ? time < limit : time >= limit));
    const found = lines.filter(({ text }) => matchesClaim(text, what));
    const like = [what.split(":", 1)[0]!, what.split(/\s+/, 2).join(" ")]
      .map((beginning) => lines.filter(({ text }) => matchesClaim(text, beginning)))
      .find(({ length }) => length > 0);
    return {
      holds: found.length > 0 === (never === undefined),
      instead: formatLines(never ? found : (like ?? [])),
    };
  },

  alike(player, claim) {
    const [, who, from, to, action] =
      /^(\S+)\s+(\S+)\s+(\S+)\s+without\s+(\S.*)$/.exec(claim) ?? [];
    if (who === undefined || action === undefined) throw malformed("alike");
    player.node(who);
    const [begin, end] = [timeOf(from!, "alike"), timeOf(to!, "alike")];
    const { steps } = player.script;
    const done = steps.map(({ what }) => formatIntervention(what));
    const rest = steps.filter((_, i) => !`${done[i]} `.startsWith(`${action} `));
    if (rest.length === steps.length)
      throw new ClaimError(unknownWord("action in this script", action, done));
    const [here, there] = [steps, rest].map((variant) =>
      formatLines(
        player
          .lines(variant)
          .filter(({ time, receiver }) => receiver === who && time >= begin && time <= end),
      ),
    );
    return { holds: here === there, instead: `${here}; without it: ${there}` };
  },
};

function actionsOf({ run }: Player, text: string): readonly TimedIntervention[] {
  if (text === "") return [];
  if (!text.split(";").every((action) => action.trim().startsWith("at ")))
    throw new ClaimError(`each action needs a time, as in “at 1s crash n1”`);
  return parseActions(text, scriptSchemaOf(run.scenario), 0);
}

function formatLines(lines: readonly Line[]): string {
  return lines.map(({ time, text }) => `${formatTime(time)} ${text}`).join(" | ") || "nothing";
}

/**
 * Returns whether `line` contains every comma-separated part of `claim`. `line` is an event or a node's state,
 * formatted as text. Only whole words match, and differences in spacing are ignored.
 */
export function matchesClaim(line: string, claim: string): boolean {
  // Most lines lack one of the claim's words, and checking that is much cheaper than normalizing the line.
  const { words, parts } = parseClaim(claim);
  if (!words.every((word) => line.includes(word))) return false;
  const text = normalize(line);
  return parts.every((part) => {
    let at = text.indexOf(part);
    while (at >= 0 && !(isEdge(text, at) && isEdge(text, at + part.length)))
      at = text.indexOf(part, at + 1);
    return at >= 0;
  });
}

const normalize = (text: string): string => text.replace(/\s+/g, " ").replaceAll(" :", ":").trim();

const MAX_PARSED_CLAIMS = 1_000;
/** Each claim is compared with thousands of lines, so it's parsed only once. */
const parsedClaims = new Map<string, Readonly<Record<"words" | "parts", readonly string[]>>>();

function parseClaim(claim: string) {
  if (!parsedClaims.has(claim)) {
    if (parsedClaims.size >= MAX_PARSED_CLAIMS) parsedClaims.clear();
    const parts = claim.split(/, |: (?=\w+=)/).map(normalize);
    parsedClaims.set(claim, { words: claim.match(/\w+/g) ?? [], parts });
  }
  return parsedClaims.get(claim)!;
}

/** Returns whether `text` can be split at the index `at` without cutting a word in two. */
function isEdge(text: string, at: number): boolean {
  return at === 0 || !/^\w\w$/.test(text.slice(at - 1, at + 1));
}

/**
 * Follows a run as an attempt to bring something about: one's own turn in a lesson's scenes, or a promise broken by hand.
 * Judged is the trace alone, so that a run that was shared is told what the run that was played was told.
 */
import type { Script } from "../../sim/intervention.ts";
import { ActionError, type Branch, type Run } from "../../sim/run.ts";
import type { LessonScenario } from "../lesson-scenario.ts";
import { formatIntervention } from "../../sim/script-text.ts";
import { parseScript } from "../../sim/script.ts";
import type { Micros } from "../../sim/time.ts";
import type { EventId, TraceEvent } from "../../sim/trace.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { unknownWord } from "../../sim/suggest.ts";
import { breaksInvariant, type Goal, type Watch } from "./goal.ts";
import { recordsOf } from "./record.ts";
import type { Task } from "./scenes.ts";
import { goalOf } from "./task.ts";

/** What may be attempted. */
export type Follow =
  /** A task of a lesson's scenes, which comes with all that decides it. */
  | { readonly type: "task"; readonly task: Task }
  /** To break a promise without this rule, as the search has done. */
  | { readonly type: "record"; readonly rule: string };

/** How an attempt stands. */
export interface AttemptStatus {
  readonly type: Follow["type"];
  /** In a sentence why this run is no such attempt; null where it is one. */
  readonly unfit: string | null;
  /** How much hands have done, line by line. */
  readonly actions: number;
  /** Something was done that is not allowed here: as scripts write it. */
  readonly forbidden: string | null;
  /** The goal was reached, with so many actions; only where nothing was done that is not allowed. */
  readonly met: { readonly actions: number } | null;
}

interface Wanted {
  /** How the run begins. */
  readonly script: string;
  readonly goal: Goal;
  /** What hands may do, as lines of script begin; null: anything. */
  readonly tools: readonly string[] | null;
}

export class Attempt {
  readonly #setUp: Script;
  readonly #wanted: Wanted;
  #branch: Branch | null = null;
  /** The last event that was read. */
  #read: EventId = 0;
  /** The lines of the set-up that have not happened yet. */
  #left = new Map<string, number>();
  #watch: Watch;
  #actions = 0;
  #forbidden: string | null = null;
  #met: AttemptStatus["met"] = null;
  #standing: AttemptStatus | null = null;

  /** @throws ActionError when the run's lesson has no record without that rule */
  constructor(
    private readonly run: Run<LessonScenario>,
    private readonly what: Follow,
  ) {
    this.#wanted = wantedOf(run, what);
    this.#watch = this.#wanted.goal();
    this.#setUp = parseScript(this.#wanted.script, scriptSchemaOf(run.scenario));
  }

  /** How it stands at the playhead, wherever that has gone; the very same object while nothing has changed. */
  look(): AttemptStatus {
    this.#catchUp();
    const next: AttemptStatus = {
      type: this.what.type,
      unfit: this.#unfit(),
      actions: this.#actions,
      forbidden: this.#forbidden,
      met: this.#met,
    };
    // Small plain data: written down it is the same.
    if (JSON.stringify(next) !== JSON.stringify(this.#standing)) this.#standing = next;
    return this.#standing!;
  }

  #catchUp(): void {
    const { run } = this;
    const { lastEvent } = run.world;
    if (this.#branch !== run.branch || lastEvent < this.#read) {
      this.#branch = run.branch;
      this.#read = 0;
      this.#left = counted(this.#setUp);
      this.#watch = this.#wanted.goal();
      this.#actions = 0;
      this.#forbidden = null;
      this.#met = null;
    }
    if (lastEvent > this.#read)
      for (const event of run.events(this.#read + 1, lastEvent)) {
        // What came true by the passing of time alone did so before this.
        this.#meet(event.time);
        // What the run began with nobody did.
        if (event.type !== "intervention" || !event.data.initially) this.#take(event);
      }
    this.#read = lastEvent;
    this.#meet(run.time);
  }

  #take(event: TraceEvent): void {
    if (event.type === "intervention") this.#count(event.time, formatIntervention(event.data.what));
    this.#watch.observe(event);
    this.#meet(event.time);
  }

  #count(at: Micros, line: string): void {
    const key = `${at} ${line}`;
    const left = this.#left.get(key) ?? 0;
    if (left > 0) {
      this.#left.set(key, left - 1);
      return;
    }
    this.#actions++;
    const { tools } = this.#wanted;
    if (tools && !tools.some((tool) => isDoneWith(line, tool))) this.#forbidden ??= line;
  }

  #meet(time: Micros): void {
    if (this.#met || this.#forbidden !== null) return;
    if (this.#watch.met(time)) this.#met = { actions: this.#actions };
  }

  /** A link may carry any run: it must have begun as the attempt does. */
  #unfit(): string | null {
    const { script, branch } = this.run;
    const setUp = this.#setUp;
    if (script.seed !== setUp.seed) return `it uses seed ${script.seed} instead of ${setUp.seed}`;
    if (
      !sameSettings(script.parameters, setUp.parameters) ||
      !sameSettings(script.rules, setUp.rules)
    )
      return "it starts with different settings";
    const lines = counted({ ...script, steps: branch.steps });
    for (const [key, count] of counted(setUp))
      if ((lines.get(key) ?? 0) < count) return "it’s missing the challenge’s setup";
    return null;
  }
}

function wantedOf({ scenario }: Run<LessonScenario>, what: Follow): Wanted {
  if (what.type === "task") {
    const { script, tools } = what.task;
    return { script, tools, goal: goalOf(what.task, scenario) };
  }
  const records = recordsOf(scenario);
  const record = records.find(({ rule }) => rule === what.rule);
  if (!record) {
    const rules = records.map(({ rule }) => rule);
    throw new ActionError(unknownWord("rule with a record", what.rule, rules));
  }
  const script = [`scenario ${scenario.id}`, ...record.opens].join("\n");
  return { script, tools: null, goal: breaksInvariant };
}

/** Whether a line of script uses a tool: `client c2 read x` uses `client read`, `lie g0>g1 order attack` uses `lie g0`. */
function isDoneWith(line: string, tool: string): boolean {
  const [verb, ...words] = tool.split(" ");
  const [first, ...others] = line.split(/[ >]/);
  return verb === first && words.every((word) => others.includes(word));
}

/** How often each line stands in a script, with its time where it has one. */
function counted({ initially = [], steps }: Pick<Script, "initially" | "steps">) {
  const found = new Map<string, number>();
  const count = (key: string) => found.set(key, (found.get(key) ?? 0) + 1);
  for (const what of initially) count(formatIntervention(what));
  for (const { at, what } of steps) count(`${at} ${formatIntervention(what)}`);
  return found;
}

function sameSettings<T>(a: Readonly<Record<string, T>>, b: Readonly<Record<string, T>>): boolean {
  const ids = Object.keys(a);
  return ids.length === Object.keys(b).length && ids.every((id) => a[id] === b[id]);
}

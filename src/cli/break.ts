import { setImmediate } from "node:timers/promises";
import { describeValue } from "../sandbox/content/goals.ts";
import {
  defaultTerms,
  type DefaultGoal,
  type SearchTerms,
} from "../sandbox/content/search-goals.ts";
import { SANDBOX } from "../sandbox/design/id.ts";
import { designOf } from "../sandbox/design/edit.ts";
import { kindMeantBy } from "../sandbox/mermaid/vocabulary.ts";
import { FaultSearch } from "../sandbox/fault-search/search.ts";
import { scenario } from "../sandbox/scenario.ts";
import { parseScript, scenarioOf } from "../sim/script.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { formatScript } from "../sim/script-text.ts";
import { SECOND, type Micros } from "../sim/time.ts";
import {
  describeMinimality,
  describeTried,
  findFaults,
  type FaultSearchResult,
  type Problem,
  type Searcher,
} from "../worker/messages/fault-search.ts";
import { EXIT, type CommandResult } from "./command.ts";
import type { BreakOptions } from "./commands/break.ts";
import { applyDesignOptions } from "./run.ts";
import { readScript } from "./script-source.ts";
import { UsageError } from "./usage.ts";

/** The JSON output of `break`. The optional fields are present if a goal was violated. Times are in simulated µs. */
export interface BreakJson {
  readonly found: boolean;
  /** The IDs of the goals that the search tried to violate. */
  readonly goals: readonly string[];
  /** Each of these goals is met without any one of the faults. */
  readonly violated?: readonly {
    readonly goal: string;
    readonly value: number | null;
    readonly message: string;
  }[];
  /** It's empty if the design violates a goal without any fault. */
  readonly faults?: readonly {
    readonly type: string;
    readonly time: Micros;
    readonly message: string;
    readonly lines: readonly string[];
  }[];
  readonly lesson?: string | null;
  readonly script?: string;
  /** The runs that violated no goal, for each number of faults. */
  readonly tried: readonly {
    readonly faults: number;
    readonly atFullTraffic: number;
    readonly atLightTraffic: number;
    readonly possible: number;
  }[];
  readonly interrupted: boolean;
}

/** The latest time of a script's own lines, in simulated µs. It bounds the time that the search needs to start. */
const LATEST_START = 600 * SECOND;

/** Implements `netsplit break`. Ctrl-C ends the search after the current run. @throws UsageError, ScriptError */
export async function breakCommand(
  source: string,
  options: BreakOptions,
): Promise<CommandResult<BreakJson>> {
  const problem = readProblem(source, options);
  const search = new FaultSearch(problem);
  const searcher: Searcher = {
    plan: () => search.plan(),
    // Yielding after each run lets signals and timers through.
    attempt: (candidate) => setImmediate(search.attempt(candidate)),
  };
  const interrupt = new AbortController();
  const stop = (): void => interrupt.abort();
  const timer = options.budget === undefined ? undefined : setTimeout(stop, options.budget / 1000);
  process.once("SIGINT", stop);
  try {
    const result = await findFaults([searcher], { signal: interrupt.signal });
    const json = toJson(problem.goals, result);
    return { json, text: format(json, result), code: json.found ? EXIT.violation : EXIT.ok };
  } finally {
    clearTimeout(timer);
    process.off("SIGINT", stop);
  }
}

function readProblem(
  source: string,
  options: BreakOptions,
): SearchTerms<DefaultGoal> & Omit<Problem, "goals"> {
  const text = readScript(source);
  if ((scenarioOf(text) ?? SANDBOX) !== SANDBOX)
    throw new UsageError("this script is for a lesson, not a design; use search for lessons");
  const schema = scriptSchemaOf(scenario);
  const script = applyDesignOptions(parseScript(text, schema), options, schema);
  const start = script.steps.at(-1)?.at ?? 0;
  if (start > LATEST_START)
    throw new UsageError(`the script's last line must be at ${LATEST_START / SECOND}s or earlier`);
  const all = [...(script.initially ?? []), ...script.steps.map(({ what }) => what)];
  const design = designOf(
    all.flatMap((what) => (what.type === "edit" ? what.line : [])),
    kindMeantBy,
  );
  if (!design.components.some(({ kind }) => kind === "users"))
    throw new UsageError("the design has no users, so nothing can fail; try “add web users”");
  const terms = defaultTerms(design, start);
  const ids = terms.goals.map(({ id }) => id);
  const stray = options.goal?.find((id) => !ids.includes(id));
  if (stray !== undefined)
    throw new UsageError(`the goal “${stray}” doesn't apply to this design; use ${ids.join(", ")}`);
  return {
    ...terms,
    goals: terms.goals.filter(({ id }) => options.goal?.includes(id) ?? true),
    script: formatScript(script),
    maxFaults: options.faults ?? 3,
    known: [],
  };
}

function toJson(
  goals: readonly DefaultGoal[],
  { finding, tried, stopped }: FaultSearchResult,
): BreakJson {
  return {
    found: finding !== null,
    goals: goals.map(({ id }) => id),
    ...(finding && {
      violated: finding.violations.map((result) => ({
        goal: goals.find(({ label }) => label === result.goal.label)!.id,
        value: result.value,
        message: [
          `Violates “${result.goal.label}”: ${describeValue(result)}.`,
          result.example ?? [],
        ]
          .flat()
          .join(" "),
      })),
      faults: finding.faults.map(({ type, at, text, lines }) => ({
        type,
        time: at,
        message: text,
        lines,
      })),
      lesson: finding.lesson,
      script: finding.script,
    }),
    tried: tried.map(({ faults, atFullTraffic, atLightTraffic, possible }) => ({
      faults,
      atFullTraffic,
      atLightTraffic,
      possible,
    })),
    interrupted: stopped,
  };
}

/** Every line except the script is a `#` comment, so the whole output can be passed to `netsplit run --script`. */
function format(json: BreakJson, result: FaultSearchResult): string {
  const { faults = [], violated = [], lesson, script = "", goals, found, interrupted } = json;
  const lines = found
    ? [
        faults.length > 0
          ? faults.map(({ message }) => message)
          : "The design fails before any fault is added. Use --goal to search the other goals.",
        violated.map(({ message }) => message),
        describeMinimality(result) ?? [],
        lesson ? `Lesson: ${lesson}` : [],
      ]
    : [
        `No violation of ${goals.join(", ")} found${interrupted ? " before the search was interrupted" : ""}.`,
        result.tried.map(describeTried),
        "This doesn't prove that none exists.",
      ];
  return `${lines
    .flat()
    .map((line) => `# ${line}\n`)
    .join("")}${script}`;
}

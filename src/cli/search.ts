import { scenarioAt } from "../sim/variant.ts";
import type { Script } from "../sim/intervention.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { parseScript } from "../sim/script.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { unknownWord } from "../sim/suggest.ts";
import { neutralFaultBudget } from "../search/fault-budget.ts";
import type { SearchRequest } from "../search/request.ts";
import { numeral, plural } from "../sim/text/plural.ts";
import { EXIT, type CommandResult } from "./command.ts";
import type { SearchOptions } from "./commands/search.ts";
import { scenarioNamed } from "./lessons.ts";
import { defaultWorkers } from "./options.ts";
import { applyOptions } from "./run.ts";
import { readScriptFile } from "./script-source.ts";
import { searchInPool, type PoolResult } from "./search-pool.ts";
import { UsageError } from "./usage.ts";

/** The JSON output of `search`. The optional fields are present if a counterexample was found. */
interface SearchJson {
  readonly found: boolean;
  /** The ID of the violated invariant. */
  readonly violated?: string;
  readonly guaranteed?: boolean;
  readonly message?: string;
  readonly interventions?: number;
  readonly events?: number;
  readonly script?: string;
  readonly explored: {
    readonly runs: number;
    readonly states: number;
    readonly depth: number;
    readonly frontier: number;
    readonly steps: number;
    readonly complete: boolean;
    readonly seconds: number;
  };
  readonly interrupted: boolean;
}

/** The time limit for a search without `--budget`, in wall-clock µs. */
const DEFAULT_BUDGET = 60_000_000;

/** Implements `netsplit search`. Ctrl-C ends the search early. @throws UsageError, ScriptError */
export async function searchCommand(
  lesson: string,
  options: SearchOptions,
  warn: (message: string) => void,
): Promise<CommandResult<SearchJson>> {
  const request = createRequest(options, await scenarioNamed(lesson));
  const { runs } = request;
  const workers = Math.min(options.workers ?? defaultWorkers(), Math.max(1, runs ?? Infinity));
  const requests = Array.from({ length: workers }, (_, index) => ({
    ...request,
    runs: runs === null ? null : Math.ceil((runs - index) / workers),
    worker: { index, of: workers },
  }));
  const interrupt = new AbortController();
  const stop = (): void => interrupt.abort();
  process.once("SIGINT", stop);
  try {
    const file = new URL("./search-worker.js", import.meta.url);
    const timeLimit = (options.budget ?? DEFAULT_BUDGET) / 1000;
    const json = searchToJson(
      await searchInPool(file, requests, timeLimit, interrupt.signal, warn),
    );
    return { json, text: formatSearch(json), code: json.found ? EXIT.violation : EXIT.ok };
  } finally {
    process.off("SIGINT", stop);
  }
}

function createRequest(options: SearchOptions, scenario: LessonScenario): SearchRequest {
  const schema = scriptSchemaOf(scenario);
  const file = options.script ?? null;
  const text = file === null ? `scenario ${scenario.id}` : readScriptFile(file);
  const base: Script = parseScript(text, schema);
  if (base.scenario !== scenario.id)
    throw new UsageError(`${file} is a script for ${base.scenario}, not ${scenario.id}`);
  const script = applyOptions(base, options, schema);
  const end = file === null ? 0 : (base.until ?? base.steps.at(-1)?.at ?? 0);
  const variant = scenarioAt(scenario, script.parameters, base.seed);
  const invariants = variant.monitors.map(({ id }) => id);
  if (options.invariant !== undefined && !invariants.includes(options.invariant))
    throw new UsageError(unknownWord("invariant", options.invariant, invariants));
  let allowance = neutralFaultBudget(variant);
  for (const limit of options.allow ?? []) allowance = { ...allowance, ...limit };
  return {
    // `--seed` applies only to the search's random choices, so keep the original seed for the simulated run.
    script: { ...script, seed: base.seed },
    from: options.from ?? end,
    allowance,
    target: options.invariant ?? null,
    method: options.method ?? "both",
    unaided: !options.hints,
    seed: options.seed ?? 1,
    runs: options.runs ?? null,
    states: null,
    worker: { index: 0, of: 1 },
  };
}

/** Converts the pool's result to the JSON output. */
export function searchToJson({ found, explored, seconds, interrupted }: PoolResult): SearchJson {
  return {
    found: found !== null,
    ...(found && {
      violated: found.monitor,
      guaranteed: found.guaranteed,
      message: found.expert,
      interventions: found.interventions,
      events: found.events,
      script: found.script,
    }),
    explored: {
      runs: explored.runs,
      states: explored.states,
      depth: explored.depth,
      frontier: explored.frontier,
      steps: explored.steps,
      complete: explored.complete,
      seconds: Math.round(seconds * 1000) / 1000,
    },
    interrupted,
  };
}

/**
 * Formats the result as text. Every line except the counterexample's script is a `#` comment, so the whole output can
 * be passed to `netsplit replay`.
 */
export function formatSearch(json: SearchJson): string {
  const { runs, states, depth, seconds, complete } = json.explored;
  const exhaustive = depth > 0 ? `, exhaustive to depth ${depth}` : "";
  const interrupted = json.interrupted ? "; interrupted" : "";
  const effort = `${plural(runs, "{n} walk", "{n} walks")}, ${plural(states, "{n} state", "{n} states")}${exhaustive}, ${seconds.toFixed(1)} s${interrupted}`;
  if (!json.found) {
    const coverage = complete ? " The search covered every run within the fault limits." : "";
    return `# No counterexample found in ${effort}.${coverage} This doesn't prove that none exists.\n`;
  }
  return [
    `# ${json.violated}${json.guaranteed ? "" : " (not guaranteed)"}: ${json.message}`,
    `# ${plural(json.interventions ?? 0, "{n} intervention", "{n} interventions")}, ${numeral(json.events ?? 0)} events; found in ${effort}`,
    json.script,
  ].join("\n");
}

/** Handles the page's search requests in time slices. It doesn't use worker APIs, so tests can call it directly. */
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { parseScript, scenarioOf, ScriptError } from "../sim/script.ts";
import { scenarioAt } from "../sim/variant.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { unknownWord } from "../sim/suggest.ts";
import { neutralFaultBudget, SearchError } from "../search/fault-budget.ts";
import type { Explored, Found } from "../search/request.ts";
import type { SearchCall, SearchReply } from "./messages/searching.ts";
import type { Library } from "./host.ts";
import { explanationOf } from "./explanation.ts";
import { describeCounterexample } from "./describe-counterexample.ts";

/** The clock and scheduling functions that a search needs from its environment. */
export interface Runner {
  /** Returns the time in wall ms. */
  now(): number;
  /** Yields to the event loop and resolves after pending tasks have run. */
  yieldToEventLoop(): Promise<void>;
  /** Whether a stop has been requested. */
  stopped(): boolean;
}

type SearchMessage = Extract<SearchCall, { type: "search" }>;

/** How long the search runs before it yields to the event loop, in wall ms. */
const SLICE = 40;
/** The minimum time between progress messages, in wall ms. */
const PROGRESS_INTERVAL = 200;

/** Returns the default fault budget for a script's lesson, or a `refused` reply if the script is invalid. */
export async function defaultBudget(text: string, library: Library): Promise<SearchReply> {
  try {
    const { scenario, script } = await read(text, library);
    return {
      type: "usual",
      allowance: neutralFaultBudget(scenarioAt(scenario, script.parameters)),
    };
  } catch (error) {
    return errorReply(error);
  }
}

/** Explains why a script violates a monitor's invariant. Errors become a `refused` reply. */
export async function explain(
  text: string,
  monitor: string,
  library: Library,
): Promise<SearchReply> {
  try {
    const { scenario } = await read(text, library);
    return { type: "explained", why: explanationOf(scenario, text, monitor) };
  } catch (error) {
    return errorReply(error);
  }
}

/** Runs a search and sends its progress and result. Never throws: errors are sent as a `refused` reply. */
export async function runSearch(
  request: SearchMessage,
  library: Library,
  runner: Runner,
  send: (reply: SearchReply) => void,
): Promise<void> {
  try {
    const { from, allowance, method, seed, share } = request;
    const { scenario, script } = await read(request.script, library);
    // The Workshop's tests share this worker, but they never search exhaustively.
    const { search } = await import("../search/search.ts");
    const steps = search(scenario, {
      script,
      from,
      allowance,
      target: null,
      method,
      seed,
      runs: null,
      states: null,
      worker: share,
    });
    const last = await inSlices(steps, runner, ({ phase, explored, best }) =>
      send({ type: "progress", progress: { phase, explored, best: best?.interventions ?? null } }),
    );
    // A partly shrunk run is already a valid counterexample.
    send(finalReply(scenario, last.done ? last.value.found : last.value.best, last.value.explored));
  } catch (error) {
    send(errorReply(error));
  }
}

/** Runs a generator until it's done or a stop is requested, and returns its last step. Reports some of its yields. */
export async function inSlices<Progress, Result>(
  steps: Generator<Progress, Result>,
  runner: Runner,
  report: (progress: Progress) => void,
): Promise<IteratorResult<Progress, Result>> {
  let sentAt = runner.now();
  for (;;) {
    const slice = runner.now() + SLICE;
    let step: IteratorResult<Progress, Result>;
    do step = steps.next();
    while (!step.done && runner.now() < slice);
    if (step.done) return step;
    if (runner.now() - sentAt >= PROGRESS_INTERVAL) {
      sentAt = runner.now();
      report(step.value);
    }
    await runner.yieldToEventLoop();
    if (runner.stopped()) return step;
  }
}

function finalReply(
  scenario: LessonScenario,
  found: Found | null,
  explored: Explored,
): SearchReply {
  const story = found && describeCounterexample(scenario, found.script, found.monitor);
  return found && story
    ? {
        type: "found",
        found: { ...found, story, why: explanationOf(scenario, found.script, found.monitor) },
        explored,
      }
    : { type: "nothing", explored };
}

/** Parses a script and loads its scenario. @throws ScriptError */
export async function read(text: string, library: Library) {
  const id = scenarioOf(text) ?? "";
  const scenario = await library.load(id, text);
  if (!scenario) throw new ScriptError(0, unknownWord("scenario", id, library.ids));
  return { scenario, script: parseScript(text, scriptSchemaOf(scenario)) };
}

export function errorReply(error: unknown): Extract<SearchReply, { type: "refused" }> {
  // The page generates the script, so a line number would mean nothing to the user.
  if (error instanceof ScriptError) return { type: "refused", why: error.what };
  if (error instanceof SearchError) return { type: "refused", why: error.message };
  const why = error instanceof Error ? error.message : String(error);
  return { type: "refused", why: `the search failed: ${why}` };
}

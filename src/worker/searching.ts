/** The search's side of the page: an order in, replies out, in slices. What runs it (a worker, a test) does not matter. */
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { parseScript, scenarioOf, ScriptError } from "../sim/script.ts";
import { scenarioAt } from "../sim/variant.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { unknownWord } from "../sim/suggest.ts";
import { neutralFaultBudget, SearchError } from "../search/fault-budget.ts";
import type { Explored, Found, Outcome, Report } from "../search/request.ts";
import { search } from "../search/search.ts";
import type { SearchCall, SearchReply } from "./messages/searching.ts";
import type { Library } from "./host.ts";
import { explanationOf } from "./explanation.ts";
import { describeCounterexample } from "./describe-counterexample.ts";

/** What a search needs of what runs it. */
export interface Runner {
  /** Wall ms. */
  now(): number;
  /** Settles when everything else that waits has had its turn. */
  breathe(): Promise<void>;
  /** Whether somebody has asked it to end. */
  stopped(): boolean;
}

type Order = Extract<SearchCall, { type: "search" }>;

/** It searches so long before it lets others have their turn, in wall ms. */
const SLICE = 40;
/** Progress is sent so often at most, in wall ms. */
const OFTEN = 200;

/** What may usually happen in the lesson that a script opens. */
export async function usual(text: string, library: Library): Promise<SearchReply> {
  try {
    const { scenario, script } = await read(text, library);
    return {
      type: "usual",
      allowance: neutralFaultBudget(scenarioAt(scenario, script.parameters)),
    };
  } catch (error) {
    return refusal(error);
  }
}

/** Says why a run breaks a promise. */
export async function explain(
  text: string,
  monitor: string,
  library: Library,
): Promise<SearchReply> {
  try {
    const { scenario } = await read(text, library);
    return { type: "explained", why: explanationOf(scenario, text, monitor) };
  } catch (error) {
    return refusal(error);
  }
}

/** Searches, and sends its progress and its end. Never throws: what cannot be searched is refused in a sentence. */
export async function carryOut(
  order: Order,
  library: Library,
  runner: Runner,
  send: (reply: SearchReply) => void,
): Promise<void> {
  try {
    const { from, allowance, method, seed, share } = order;
    const { scenario, script } = await read(order.script, library);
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
    let sentAt = runner.now();
    for (;;) {
      const slice = runner.now() + SLICE;
      let step: IteratorResult<Report, Outcome>;
      do step = steps.next();
      while (!step.done && runner.now() < slice);
      if (step.done) return send(endOf(scenario, step.value.found, step.value.explored));
      const { phase, explored, best } = step.value;
      if (runner.now() - sentAt >= OFTEN) {
        sentAt = runner.now();
        send({
          type: "progress",
          progress: { phase, explored, best: best?.interventions ?? null },
        });
      }
      await runner.breathe();
      // What is being made shorter is a bad run already.
      if (runner.stopped()) return send(endOf(scenario, best, explored));
    }
  } catch (error) {
    send(refusal(error));
  }
}

function endOf(scenario: LessonScenario, found: Found | null, explored: Explored): SearchReply {
  const story = found && describeCounterexample(scenario, found.script, found.monitor);
  return found && story
    ? {
        type: "found",
        found: { ...found, story, why: explanationOf(scenario, found.script, found.monitor) },
        explored,
      }
    : { type: "nothing", explored };
}

/** @throws ScriptError */
async function read(text: string, library: Library) {
  const id = scenarioOf(text) ?? "";
  const scenario = await library.load(id);
  if (!scenario) throw new ScriptError(0, unknownWord("scenario", id, library.ids));
  return { scenario, script: parseScript(text, scriptSchemaOf(scenario)) };
}

function refusal(error: unknown): SearchReply {
  // The page writes the script, so its lines say nothing to a reader.
  if (error instanceof ScriptError) return { type: "refused", why: error.what };
  if (error instanceof SearchError) return { type: "refused", why: error.message };
  const why = error instanceof Error ? error.message : String(error);
  return { type: "refused", why: `the search failed: ${why}` };
}

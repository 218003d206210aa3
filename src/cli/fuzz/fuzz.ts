import { emptyScript } from "../../sim/intervention.ts";
import type { SearchRequest } from "../../search/request.ts";
import type { PoolResult } from "../search-pool.ts";
import { generateAttempts, type Attempt } from "./attempts.ts";
import { CounterexampleFolder, type CounterexampleJson } from "./counterexamples.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";

/** The JSON output of `fuzz`. */
export interface FuzzJson {
  readonly seed: number;
  readonly lessons: readonly LessonStatsJson[];
  readonly counterexamples: readonly CounterexampleJson[];
}

interface LessonStatsJson {
  readonly lesson: string;
  /** The number of distinct initial parameter combinations that were tried. */
  readonly configurations: number;
  readonly walks: number;
  /** The total wall time of this lesson's searches. */
  readonly seconds: number;
  readonly counterexamples: number;
}

export interface FuzzConfig {
  readonly scenarios: readonly LessonScenario[];
  readonly seed: number;
  /** The number of concurrent searches. */
  readonly workers: number;
  /** Where counterexamples are saved. */
  readonly folder: string;
  readonly signal: AbortSignal;
}

/**
 * The number of random runs in each search. It's small because trying many configurations finds more bugs than
 * searching a few in depth.
 */
const WALKS = 60;

/**
 * Searches each lesson in turn for counterexamples until `signal` aborts. Each search uses random parameters and leaves
 * all of the protocol's rules on.
 * @param search Runs one search.
 * @param onSaved Called as soon as a counterexample is saved.
 */
export async function fuzz(
  { scenarios, seed, workers, folder, signal }: FuzzConfig,
  search: (lesson: string, request: SearchRequest) => Promise<PoolResult>,
  onSaved: (counterexample: CounterexampleJson) => void,
): Promise<FuzzJson> {
  const attempts = generateAttempts(scenarios, seed);
  const saved = new CounterexampleFolder(folder);
  const finished: { readonly attempt: Attempt; readonly result: PoolResult }[] = [];
  const work = async (): Promise<void> => {
    while (!signal.aborted) {
      const attempt = attempts.next().value;
      const { scenario } = attempt;
      const result = await search(scenario.id, createRequest(attempt, saved));
      finished.push({ attempt, result });
      const counterexample = result.found && saved.save(scenario, result.found);
      if (counterexample) onSaved(counterexample);
    }
  };
  await Promise.all(Array.from({ length: workers }, work));
  const lessons = scenarios.map(({ id }): LessonStatsJson => {
    const searches = finished.filter(({ attempt }) => attempt.scenario.id === id);
    const sum = (select: (result: PoolResult) => number) =>
      searches.reduce((total, { result }) => total + select(result), 0);
    return {
      lesson: id,
      configurations: new Set(searches.map(({ attempt }) => JSON.stringify(attempt.parameters)))
        .size,
      walks: sum(({ explored }) => explored.runs),
      seconds: Math.round(sum(({ seconds }) => seconds)),
      counterexamples: saved.all().filter(({ lesson }) => lesson === id).length,
    };
  });
  return { seed, lessons, counterexamples: saved.all() };
}

function createRequest(attempt: Attempt, saved: CounterexampleFolder): SearchRequest {
  const { scenario, parameters, seed } = attempt;
  return {
    script: { ...emptyScript(scenario.id, 1), parameters },
    hunting: true,
    from: 0,
    allowance: null,
    target: null,
    except: saved.knownViolations(attempt),
    method: "walks",
    seed,
    runs: WALKS,
    states: null,
    worker: { index: 0, of: 1 },
  };
}

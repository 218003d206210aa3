import { emptyScript } from "../../kernel/intervention.ts";
import type { SearchRequest } from "../../search/request.ts";
import type { PoolResult } from "../search-pool.ts";
import { Finds, type Find } from "./finds.ts";
import { triesOf, type Try } from "./tries.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";

/** What a hunt came to in one lesson. */
export interface HuntRow {
  readonly lesson: string;
  /** Different settings at the start. */
  readonly settings: number;
  readonly walks: number;
  /** Wall seconds of its searches, together. */
  readonly seconds: number;
  readonly finds: number;
}

export interface HuntOutcome {
  readonly seed: number;
  readonly lessons: readonly HuntRow[];
  readonly finds: readonly Find[];
}

export interface HuntOrder {
  readonly scenarios: readonly LessonScenario[];
  readonly seed: number;
  /** So many searches go on at once. */
  readonly workers: number;
  /** Where finds go. */
  readonly folder: string;
  /** Ends the hunt. */
  readonly end: AbortSignal;
}

/** Random walks of one try: settings matter more than many walks under the same. */
const WALKS = 60;

/**
 * Looks for broken promises in every lesson in turn, all rules on and knobs off their defaults, until it is ended. A find is filed at once.
 * @param search carries one search out. @param tell hears of each find.
 */
export async function hunt(
  { scenarios, seed, workers, folder, end }: HuntOrder,
  search: (lesson: string, request: SearchRequest) => Promise<PoolResult>,
  tell: (find: Find) => void,
): Promise<HuntOutcome> {
  const tries = triesOf(scenarios, seed);
  const finds = new Finds(folder);
  const tried: { readonly attempt: Try; readonly pooled: PoolResult }[] = [];
  const work = async (): Promise<void> => {
    while (!end.aborted) {
      const attempt = tries.next().value;
      const { scenario } = attempt;
      const pooled = await search(scenario.id, requestOf(attempt, finds));
      tried.push({ attempt, pooled });
      const find = pooled.found && finds.file(scenario, pooled.found);
      if (find) tell(find);
    }
  };
  await Promise.all(Array.from({ length: workers }, work));
  const lessons = scenarios.map(({ id }): HuntRow => {
    const here = tried.filter(({ attempt }) => attempt.scenario.id === id);
    const sum = (of: (pooled: PoolResult) => number) =>
      here.reduce((total, { pooled }) => total + of(pooled), 0);
    return {
      lesson: id,
      settings: new Set(here.map(({ attempt }) => JSON.stringify(attempt.knobs))).size,
      walks: sum(({ explored }) => explored.runs),
      seconds: Math.round(sum(({ seconds }) => seconds)),
      finds: finds.all().filter(({ lesson }) => lesson === id).length,
    };
  });
  return { seed, lessons, finds: finds.all() };
}

function requestOf(attempt: Try, finds: Finds): SearchRequest {
  const { scenario, knobs, seed } = attempt;
  return {
    script: { ...emptyScript(scenario.id, 1), knobs },
    hunting: true,
    from: 0,
    allowance: null,
    target: null,
    except: finds.known(attempt),
    method: "walks",
    seed,
    runs: WALKS,
    states: null,
    worker: { index: 0, of: 1 },
  };
}

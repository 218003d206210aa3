/** The promise-based counterexample search behind `window.netsplit.search`. This module loads on first use. */
import type { StoreApi } from "zustand/vanilla";
import type { Lab } from "../store/lab.ts";
import { getSearch, type SearchChoices } from "../store/counterexample-search.ts";

/** The search options. Any that are omitted keep their current values, initially the lesson's defaults. */
export type SearchOptions = Partial<SearchChoices>;

/** The result of a search, with the same field names as the CLI's `search --json`. */
export interface SearchResult {
  readonly found: boolean;
  /** The ID of the violated invariant. */
  readonly violated?: string;
  /** A complete script that reproduces the violation. */
  readonly script?: string;
  readonly explored: { readonly runs: number; readonly states: number; readonly seconds: number };
}

/**
 * Runs a search on the open lesson and resolves when it ends.
 *
 * @throws Error if the search can't start.
 */
export async function searchForPage(lab: Lab, options: SearchOptions): Promise<SearchResult> {
  if (lab.page.getState().manifest?.recording)
    throw new Error("Can’t search a recording for counterexamples.");
  const search = getSearch(lab);
  const { state } = search;
  if (state.getState().phase === "searching" || state.getState().phase === "stopping")
    throw new Error("A search is already running.");
  search.prepare();
  await until(state, ({ choices, rejection }) => choices !== null || rejection !== null);
  search.choose(options);
  await search.start();
  await until(state, ({ phase }) => phase !== "searching" && phase !== "stopping");
  const { found, progress, elapsed, rejection } = state.getState();
  if (rejection !== null || !progress) throw new Error(rejection ?? "No lesson is open.");
  const { runs, states } = progress.explored;
  return {
    found: found !== null,
    ...(found ? { violated: found.monitor, script: found.script } : {}),
    explored: { runs, states, seconds: elapsed / 1_000 },
  };
}

function until<T>(store: StoreApi<T>, holds: (state: T) => boolean): Promise<void> {
  return new Promise((resolve) => {
    if (holds(store.getState())) return resolve();
    const unsubscribe = store.subscribe((state) => {
      if (!holds(state)) return;
      unsubscribe();
      resolve();
    });
  });
}

import { useEffect } from "react";
import { useStore } from "zustand";
import {
  getSearch,
  type CounterexampleSearch,
  type SearchState,
} from "../../store/counterexample-search.ts";
import { useLab, usePage } from "../../components/lab-context.ts";

/** Returns the lab's counterexample search. */
export function useSearch(): CounterexampleSearch {
  return getSearch(useLab());
}

/**
 * Returns the state of the counterexample search. It also loads the lesson's default limits on the number of faults.
 */
export function useSearching(): SearchState {
  const search = useSearch();
  const lesson = usePage((page) => page.manifest?.scenario);
  useEffect(() => search.watch(), [search]);
  useEffect(() => search.prepare(), [search, lesson]);
  return useStore(search.state);
}

import { useEffect, useRef } from "react";
import { usePage } from "../../components/lab-context.ts";
import { CounterexampleView } from "./CounterexampleView.tsx";
import styles from "./Search.module.css";
import { SearchForm } from "./SearchForm.tsx";
import { SearchProgress } from "./SearchProgress.tsx";
import { Settings } from "./Settings.tsx";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { useSearching } from "./use-search.ts";

/** The Counterexamples panel. It searches for a run that violates an invariant and describes it step by step. */
export function CounterexampleSearchPanel() {
  const searching = useSearching();
  const invariants = usePage((page) => page.manifest?.invariants) ?? [];
  const heading = useRef<HTMLHeadingElement>(null);
  // Focus the heading if a button or shortcut opened the panel. If the user is moving through the tabs, leave the
  // focus there.
  useEffect(() => {
    if (document.activeElement?.getAttribute("role") !== "tab") heading.current?.focus();
  }, []);
  const { found, phase } = searching;
  return (
    <ScrollRegion label="Find a counterexample" className={styles.search}>
      <h2 ref={heading} tabIndex={-1}>
        Find a counterexample
      </h2>
      <p className={styles.quiet}>
        {`Tries thousands of runs with different faults and timing until one violates a guarantee: ${invariants.map(({ title }) => title).join(", ")}.`}
      </p>
      <Settings />
      {found === null || phase !== "over" ? (
        <SearchForm searching={searching} />
      ) : (
        <details>
          <summary>Change settings and search again</summary>
          <SearchForm searching={searching} />
        </details>
      )}
      <SearchProgress searching={searching} />
      {found && <CounterexampleView found={found} searching={searching} />}
    </ScrollRegion>
  );
}

import { useEffect, useRef } from "react";
import { usePage } from "../../components/lab-context.ts";
import { FoundRun } from "./FoundRun.tsx";
import styles from "./Search.module.css";
import { SearchForm } from "./SearchForm.tsx";
import { SearchProgress } from "./SearchProgress.tsx";
import { Settings } from "./Settings.tsx";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { useSearching } from "./use-search.ts";

/** Looks for a run in which a promise breaks, and tells it step by step. */
export function FindBadRun() {
  const searching = useSearching();
  const invariants = usePage((page) => page.manifest?.invariants) ?? [];
  const heading = useRef<HTMLHeadingElement>(null);
  // Who came by a button or a key reads from the heading on; who came along the tabs stays there.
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
      {found && <FoundRun found={found} searching={searching} />}
    </ScrollRegion>
  );
}

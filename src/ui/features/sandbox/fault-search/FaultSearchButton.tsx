import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import { numeral } from "../../../../sim/text/plural.ts";
import { useLab } from "../../../components/lab-context.ts";
import { getFaultSearch, type FaultSearchState } from "../../../store/fault-search.ts";
import styles from "./FaultSearch.module.css";
import { GoalChoice } from "./GoalChoice.tsx";
import { SearchResult } from "./SearchResult.tsx";

/** The button that searches for a way to break the design, with the search's goals, progress, and result. */
export function FaultSearchButton({ isPrimary }: { readonly isPrimary: boolean }) {
  const search = getFaultSearch(useLab());
  const state = useStore(search.state);
  const { goals, ignored, isSearching, progress, result, notice } = state;
  const button = useRef<HTMLButtonElement>(null);
  const report = useRef<HTMLDivElement>(null);
  // On a phone, a result can grow past the bottom of the screen.
  useEffect(() => {
    if (result) report.current?.scrollIntoView({ block: "nearest" });
  }, [result]);
  const { label, action, without = ignored } = nextStep(state);
  const hasGoal = goals.some((goal) => !without.includes(goal.label));
  const act = (): void => {
    if (action === "stop") return search.stop();
    if (action === "restart") search.dismiss();
    if (without !== ignored) search.ignore(without);
    if (hasGoal) void search.start();
  };
  return (
    <section aria-label="Break my design" className={styles.search}>
      <div ref={report} role="status" className={styles.report}>
        {notice !== null && <p className={styles.quiet}>{notice}</p>}
        {isSearching && <p>{describePhase(progress?.faults ?? 0)}</p>}
        {result && (
          <SearchResult
            {...state}
            result={result}
            onPlay={() => void search.play()}
            onClose={() => {
              search.dismiss();
              button.current?.focus();
            }}
          />
        )}
      </div>
      {isSearching ? (
        <div className={styles.progress}>
          <progress aria-label="Runs tried" value={progress?.done} max={progress?.total} />
          {progress && (
            <span>{`${numeral(progress.done)} of ${numeral(progress.total)} runs`}</span>
          )}
        </div>
      ) : (
        <GoalChoice goals={goals} ignored={ignored} onChange={search.ignore} />
      )}
      <button
        ref={button}
        type="button"
        className={styles.start}
        data-searching={isSearching}
        data-primary={isPrimary}
        aria-disabled={!hasGoal}
        onClick={act}
      >
        {hasGoal ? label : "Choose a goal to break"}
      </button>
    </section>
  );
}

/** Returns what the button does. `without` lists the labels of the goals to leave out, if they change. */
function nextStep({ goals, ignored, isSearching, result, isOutdated }: FaultSearchState): {
  readonly label: string;
  readonly action: "start" | "restart" | "stop";
  readonly without?: readonly string[];
} {
  if (isSearching) return { label: "Stop searching", action: "stop" };
  if (result === null) return { label: "Find a way to break my design", action: "start" };
  if (isOutdated) return { label: "Try to break it again", action: "restart" };
  const { finding, stopped } = result;
  if (finding === null)
    return stopped
      ? { label: "Keep searching", action: "start" }
      : { label: "Start the search over", action: "restart" };
  if (finding.faults.length > 0) return { label: "Find another way", action: "start" };
  const without = [...ignored, ...finding.weakness.goals];
  return goals.some(({ label }) => !without.includes(label))
    ? { label: "Search the other goals", action: "start", without }
    : { label: "Start the search over", action: "restart" };
}

function describePhase(faults: number): string {
  return [
    "Running your design without faults…",
    "Trying one fault at a time…",
    "Trying two faults at a time…",
    "Trying three faults at a time…",
  ][faults]!;
}

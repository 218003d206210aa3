import { useEffect, useRef, useState } from "react";
import { numeral, plural } from "../../../sim/text/plural.ts";
import type { SearchState } from "../../store/counterexample-search.ts";
import { describeFaultBudget } from "./fault-budgets.ts";
import styles from "./Search.module.css";

/** The minimum time between progress announcements for screen readers, in wall ms. */
const ANNOUNCE_INTERVAL = 10_000;

/** Returns the status text for a search phase. */
function phaseLabel(phase: NonNullable<SearchState["progress"]>["phase"]): string {
  return {
    walks: "Trying random runs…",
    exhaustive: "Trying every order…",
    shrinking: "Found one. Shortening it…",
  }[phase];
}

/**
 * Shows the counterexample search's progress, and its statistics once it ends. If nothing is found, the text avoids
 * claiming that the protocol is correct.
 */
export function SearchProgress({ searching }: { readonly searching: SearchState }) {
  const { phase, progress, elapsed, choices, workerErrors, found, workers, shortening } = searching;
  const explored = progress?.explored ?? null;
  const busy = phase === "searching" || phase === "stopping";
  const wall = elapsed / 1_000;
  const outcome = describeOutcome(searching);
  return (
    <>
      {busy && choices && (
        <section aria-label="Progress" className={styles.progress}>
          <p>
            {phase === "stopping" ? "Stopping…" : phaseLabel(progress?.phase ?? "walks")}{" "}
            <small>
              {[
                plural(workers, "{n} worker", "{n} workers"),
                ...(shortening ? ["looking for a shorter one"] : []),
                ...(progress?.best == null
                  ? []
                  : [plural(progress.best, "best so far: {n} action", "best so far: {n} actions")]),
              ].join(", ")}
            </small>
          </p>
          <progress
            aria-label="Time spent"
            value={Math.min(wall, choices.seconds)}
            max={choices.seconds}
          />
          <dl>
            <Count name="runs" value={numeral(explored?.runs ?? 0)} />
            <Count name="states" value={numeral(explored?.states ?? 0)} />
            <Count
              name="states per second"
              value={numeral(Math.round((explored?.states ?? 0) / Math.max(wall, 0.25)))}
            />
            <Count
              name="steps per second"
              value={numeral(Math.round((explored?.steps ?? 0) / Math.max(wall, 0.25)))}
            />
            {explored !== null && explored.depth > 0 && (
              <Count name="exhaustive to depth" value={numeral(explored.depth)} />
            )}
            <Count name="time" value={`${wall.toFixed(0)} of ${choices.seconds} s`} />
          </dl>
        </section>
      )}
      {workerErrors.map((loss) => (
        <p key={loss} role="alert" className={styles.error}>
          {loss}
        </p>
      ))}
      {phase === "over" && (found === null || shortening) && (
        <section aria-label="Search statistics" className={styles.nothing}>
          <h3>{outcome}</h3>
          {explored && choices && (
            <p>
              {plural(
                explored.runs,
                `Explored {n} run and ${numeral(explored.states)} states in ${wall.toFixed(1)} s, ${numeral(explored.steps)} steps in total, with ${describeFaultBudget(choices.allowance)}.`,
                `Explored {n} runs and ${numeral(explored.states)} states in ${wall.toFixed(1)} s, ${numeral(explored.steps)} steps in total, with ${describeFaultBudget(choices.allowance)}.`,
              )}
              {explored.depth > 0 &&
                ` ${`Every order of events was tried to a depth of ${numeral(explored.depth)}.`}`}
            </p>
          )}
          {found === null && (
            <p className={styles.quiet}>
              {explored?.complete
                ? "The search tried every order of events for this seed and these fault limits. More faults, longer runs, or different timing could still cause a violation."
                : "This isn’t a proof, because the search may have missed a counterexample. Allow more faults, search longer, or try another seed."}
            </p>
          )}
        </section>
      )}
      <Announcer
        text={
          busy
            ? `Searching: ${numeral(explored?.runs ?? 0)} runs, ${numeral(explored?.states ?? 0)} states.`
            : phase === "over"
              ? outcome
              : ""
        }
        now={!busy}
      />
    </>
  );
}

function describeOutcome({ found, stopped, shortening, elapsed, choices }: SearchState): string {
  if (found !== null && !shortening) return `Found a run that violates “${found.title}.”`;
  if (stopped)
    return shortening
      ? "Stopped before finding a shorter one."
      : "Stopped before finding a counterexample.";
  const seconds = Math.round(Math.min(elapsed / 1_000, choices?.seconds ?? 0));
  return shortening
    ? `No shorter one was found in ${seconds} s.`
    : `No counterexample was found in ${seconds} s.`;
}

function Count({ name, value }: { readonly name: string; readonly value: string }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}

/** Announces progress to screen readers at a limited rate, or immediately if `now` is set. */
function Announcer({ text, now }: { readonly text: string; readonly now: boolean }) {
  const [status, setStatus] = useState("");
  const last = useRef(Number.NEGATIVE_INFINITY);
  useEffect(() => {
    const wait = now ? 0 : Math.max(0, last.current + ANNOUNCE_INTERVAL - performance.now());
    const timer = setTimeout(() => {
      last.current = performance.now();
      setStatus(text);
    }, wait);
    return () => clearTimeout(timer);
  }, [text, now]);
  return (
    <div role="status" className="hidden">
      {status}
    </div>
  );
}

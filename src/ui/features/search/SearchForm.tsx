import { Search as SearchIcon, Square } from "lucide-react";
import { useId, useState, type FormEvent } from "react";
import type { SearchState } from "../../store/counterexample-search.ts";
import type { FaultBudget, Method } from "../../../worker/messages/searching.ts";
import { usePage, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Segmented } from "../../components/Segmented.tsx";
import { seconds } from "../times.ts";
import { FAULT_BUDGETS, describeFaultBudget } from "./fault-budgets.ts";
import { readNumbers, type Draft } from "./numbers.ts";
import styles from "./Search.module.css";
import { useSearch } from "./use-search.ts";

interface MethodInfo {
  readonly label: string;
  /** The search method's name in lowercase, for use in the middle of a sentence. */
  readonly word: string;
  readonly help: string;
}

const methods = (): Readonly<Record<Method, MethodInfo>> => ({
  both: {
    label: "Auto",
    word: "auto",
    help: "Starts with random runs, then tries every order of events if the system is small enough.",
  },
  walks: {
    label: "Random",
    word: "random",
    help: "Picks faults and timing at random. It can find deep bugs, but it can’t prove there are none.",
  },
  exhaustive: {
    label: "Exhaustive",
    word: "exhaustive",
    help: "Tries every order of events, shortest first. Given enough time, it finds the shortest counterexample.",
  },
});

/** The search options: the starting point, allowed faults, strategy, and time limit. */
export function SearchForm({ searching }: { readonly searching: SearchState }) {
  const search = useSearch();
  const time = useRun((run) => run.time);
  const hasByzantineFaults = usePage((page) => (page.manifest?.byzantineBehaviors.length ?? 0) > 0);
  const { choices, phase } = searching;
  const [draft, setDraft] = useState<Draft>({});
  const [inputError, setInputError] = useState<string | null>(null);
  const problem = useId();
  const busy = phase === "searching" || phase === "stopping";
  if (!choices) {
    return (
      <p role="status" className={styles.quiet}>
        {searching.rejection ?? "Loading…"}
      </p>
    );
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const read = readNumbers(choices, draft);
    setInputError(typeof read === "string" ? read : null);
    if (typeof read === "string") return;
    setDraft({});
    search.choose(read);
    void search.start();
  };
  const field = (key: keyof Draft, label: string, value: number, help: string) => (
    <label key={key} title={help}>
      <span>{label}</span>
      <input
        inputMode="numeric"
        autoComplete="off"
        aria-describedby={inputError === null ? undefined : problem}
        value={draft[key] ?? String(value)}
        onChange={(event) => setDraft({ ...draft, [key]: event.target.value })}
      />
    </label>
  );
  const error = inputError ?? searching.rejection;
  const methodInfo = methods();
  return (
    <form className={styles.form} onSubmit={submit}>
      <fieldset disabled={busy}>
        <Segmented
          wide
          name="Search"
          choices={[
            { value: "start", label: "From the start" },
            { value: "now", label: "From current time", title: `Start at ${seconds(time, 1)}` },
          ]}
          value={choices.from}
          onChange={(from) => search.choose({ from })}
        />
        <details>
          <summary>
            <span>Allowed faults</span> <small>{describeFaultBudget(choices.allowance)}</small>
          </summary>
          <div role="group" aria-label="Maximum" className={styles.numbers}>
            {FAULT_BUDGETS.filter(({ key }) => hasByzantineFaults || key !== "betrayals").map(
              ({ key, label, help }) =>
                field(key, label, choices.allowance[key as keyof FaultBudget], help),
            )}
          </div>
        </details>
        <details>
          <summary>
            <span>Strategy</span>{" "}
            <small>
              {`${methodInfo[choices.method].word}, ${choices.seconds} s, seed ${choices.seed}`}
            </small>
          </summary>
          <Segmented
            wide
            name="Strategy"
            choices={(Object.keys(methodInfo) as Method[]).map((value) => ({
              value,
              label: methodInfo[value].label,
            }))}
            value={choices.method}
            onChange={(method) => search.choose({ method })}
          />
          <p className={styles.quiet}>{methodInfo[choices.method].help}</p>
          <div className={styles.numbers}>
            {field("seconds", "Time limit", choices.seconds, "How long to search, in seconds")}
            {field("seed", "Seed", choices.seed, "A different seed tries different runs")}
          </div>
        </details>
      </fieldset>
      {error !== null && (
        <p role="alert" id={problem} className={styles.error}>
          {error}
        </p>
      )}
      <div className={styles.buttons}>
        {busy ? (
          <Button disabled={phase === "stopping"} onClick={() => search.stop()}>
            <Square aria-hidden="true" />
            Stop
          </Button>
        ) : (
          <Button type="submit" variant="act">
            <SearchIcon aria-hidden="true" />
            Search
          </Button>
        )}
      </div>
    </form>
  );
}

import { Play } from "lucide-react";
import { useState } from "react";
import { Button } from "../../components/Button.tsx";
import { testsOf } from "../../store/workshop/free-play.ts";
import { isSameProgram } from "../../store/workshop/saved-programs.ts";
import { GoalMark } from "../sandbox/challenges/GoalMark.tsx";
import styles from "./Code.module.css";
import { describePlan, describeProgress, describeResult } from "./describe-test.ts";
import { NextChallenge } from "./Ladder.tsx";
import { Marked } from "./Marked.tsx";
import { useChallenge, useWorkshop, useWorkshopState } from "./use-workshop.ts";

/** Lists the tests with their results, above the buttons that run and test the code. */
export function TestPanel() {
  const workshop = useWorkshop();
  const challenge = useChallenge();
  const settings = useWorkshopState((state) => state.settings);
  const report = useWorkshopState((state) => state.report);
  const shownFailure = useWorkshopState((state) => state.failure);
  const awaitsClick = useWorkshopState((state) => state.awaitsClick);
  const isEdited = useWorkshopState(({ ran, program }) => !isSameProgram(ran, program));
  const isOutdated = useWorkshopState(
    (state) => state.report !== null && !isSameProgram(state.report.program, state.program),
  );
  const [hint, showHint] = useState(0);
  const hints = challenge?.hints ?? [];
  const tests = testsOf(challenge, settings);
  const { results = [], progress = null, interruption = null } = report ?? {};
  const passed = results.filter(({ verdict }) => verdict === "passed").length;
  const hasPassed = passed === tests.length && !isOutdated;
  const firstHint = tests[results.findIndex(({ failure }) => failure)]?.firstHint ?? 1;
  let status = interruption ?? "";
  if (isOutdated && !progress) status = "Your code has changed, so these results are out of date.";
  else if (hasPassed) status = challenge ? "Solved! Every test passes." : "Every test passes.";
  return (
    <section aria-label="Tests" className={styles.tests}>
      <ul data-outdated={isOutdated} data-idle={report === null}>
        {tests.map(({ title, options }, i) => {
          const result = results[i];
          const { failure } = result ?? {};
          const running = i === results.length && progress;
          return (
            <li key={title}>
              <GoalMark
                state={failure ? "missed" : result?.verdict === "passed" ? "met" : "untested"}
              />
              <p>
                <strong>{title}</strong>{" "}
                <small>
                  {result
                    ? describeResult(result, options)
                    : running
                      ? describeProgress(running)
                      : describePlan(options)}
                </small>
              </p>
              {report && failure && failure !== shownFailure && (
                <Button small onClick={() => void workshop.showFailure(report.program, failure)}>
                  Show the run
                </Button>
              )}
            </li>
          );
        })}
      </ul>
      {progress && (
        <progress
          aria-label="Test progress"
          max={tests.length}
          value={results.length + progress.fraction}
        />
      )}
      <p role="status" className={styles.status} data-passed={hasPassed}>
        {status}
      </p>
      <p role="status" aria-label="Hint" className={styles.hint}>
        {hint > 0 && !hasPassed && (
          <>
            <strong>{`Hint ${hint} of ${hints.length}.`}</strong> <Marked text={hints[hint - 1]!} />
          </>
        )}
      </p>
      <div className={styles.buttons}>
        <Button
          data-primary={!progress && !hasPassed && !awaitsClick}
          aria-keyshortcuts="Control+Shift+Enter"
          onClick={() => (progress ? workshop.cancelTests() : void workshop.test())}
        >
          {progress ? "Cancel" : "Run the tests"}
        </Button>
        {hasPassed && challenge ? (
          <NextChallenge className={styles.next} />
        ) : (
          <Button
            variant={isEdited ? "act" : "outlined"}
            data-primary={awaitsClick}
            aria-keyshortcuts="Control+Enter"
            title="Run your code on the canvas (Ctrl Enter)"
            onClick={() =>
              void workshop.run().then((why) => why ?? workshop.store.setState({ view: "run" }))
            }
          >
            <Play aria-hidden="true" />
            Run this code
          </Button>
        )}
        {hints.length > 0 && !hasPassed && (
          <Button
            onClick={() => showHint(hint === 0 ? firstHint : (hint + 1) % (hints.length + 1))}
          >
            {hint === 0 ? "Hint" : hint < hints.length ? "Next hint" : "Hide hint"}
          </Button>
        )}
      </div>
    </section>
  );
}

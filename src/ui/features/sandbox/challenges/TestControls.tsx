import { useStore } from "zustand";
import { CHALLENGES } from "../../../../sandbox/content/challenges.ts";
import { SEEDS, type Challenge } from "../../../../sandbox/content/challenges/challenge.ts";
import { impose } from "../../../../sandbox/content/challenges/rules.ts";
import { Button } from "../../../components/Button.tsx";
import { useLab } from "../../../components/lab-context.ts";
import { getDesigns } from "../../../store/designs.ts";
import { isSolved } from "../../../store/grading.ts";
import { progress } from "../../../store/progress.ts";
import { linkToSandbox } from "../../../store/routes.ts";
import styles from "./Challenges.module.css";
import { grading, type Test } from "./use-test.ts";

interface Props {
  readonly challenge: Challenge;
  readonly test: Test;
}

/** Starts and cancels a test, and says how it went. */
export function TestControls({ challenge, test }: Props) {
  const lab = useLab();
  const { id } = challenge;
  const fraction = useStore(grading.store, ({ running }) =>
    running?.challenge === id ? running.fraction : null,
  );
  const why = useStore(grading.store, ({ failure }) =>
    failure?.challenge === id ? failure.why : null,
  );
  const { design, problem, verdicts, isOutdated, watchedSeed } = test;
  const isRunning = fraction !== null;
  const hasPassed = !isRunning && !isOutdated && verdicts?.every(({ isMet }) => isMet) === true;
  const { replaced } = impose(challenge, design);
  const status = isRunning
    ? `Testing your design in ${SEEDS.length} runs…`
    : (problem ?? (why === null ? summaryOf(test) : `The test stopped working (${why}).`));
  return (
    <div className={styles.controls}>
      <div className={styles.buttons}>
        <Button
          data-primary={!isRunning && !hasPassed}
          disabled={!isRunning && problem !== null}
          onClick={isRunning ? grading.cancel : test.start}
        >
          {isRunning ? "Cancel" : "Test my design"}
        </Button>
        {watchedSeed === undefined ? (
          <Button disabled={isRunning || problem !== null} onClick={() => void test.watch()}>
            Watch the test
          </Button>
        ) : (
          <Button onClick={() => void getDesigns(lab).restart()}>Stop watching</Button>
        )}
      </div>
      <p
        role="status"
        data-tone={
          hasPassed ? "passed" : !isRunning && (problem ?? why) !== null ? "wrong" : "plain"
        }
      >
        {status}
      </p>
      {isRunning && <progress aria-label="Test progress" value={fraction} />}
      {hasPassed && <NextChallenge challenge={challenge} />}
      {watchedSeed !== undefined && (
        <small>{`The canvas shows run ${watchedSeed} of ${SEEDS.length}, with the test’s load and faults.`}</small>
      )}
      {replaced.length > 0 && (
        <small>{`The test uses the challenge’s own settings: ${replaced.join(", ")}.`}</small>
      )}
    </div>
  );
}

function summaryOf({ verdicts, isOutdated }: Test): string {
  if (verdicts === null) return "";
  if (isOutdated) return "Your design has changed, so these results are out of date.";
  const met = verdicts.filter(({ isMet }) => isMet).length;
  return met === verdicts.length
    ? `Solved! Your design met every goal in all ${SEEDS.length} runs.`
    : `Your design met ${met} of ${verdicts.length} goals. Each figure is the worst of ${SEEDS.length} runs.`;
}

/** Links to the next challenge that isn't solved yet. */
function NextChallenge({ challenge }: Pick<Props, "challenge">) {
  const done = useStore(progress.list);
  const index = CHALLENGES.indexOf(challenge);
  const next = [...CHALLENGES.slice(index + 1), ...CHALLENGES.slice(0, index)].find(
    (other) => !isSolved(done, other),
  );
  return next ? (
    <a className={styles.next} href={linkToSandbox({ type: "challenge", id: next.id })}>
      {`Next challenge: ${next.title}`}
    </a>
  ) : (
    <p>{`You’ve solved all ${CHALLENGES.length} challenges.`}</p>
  );
}

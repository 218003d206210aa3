import { use, useEffect, useId, useRef, useState, type ReactNode } from "react";
import { keepTrying } from "../../../loading/download.ts";
import type { ProblemTypeId } from "../../../practice/catalog.ts";
import type { Grade, Problem as ProblemData } from "../../../practice/problem.ts";
import { Button } from "../../components/Button.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { asWritten, NamesContext } from "../../components/names-context.ts";
import { Segmented } from "../../components/Segmented.tsx";
import { useWidth } from "../../components/use-measurement.ts";
import { markProblemSeen } from "../../store/practice/seen.ts";
import { requestGrade } from "../../store/practice/worker.ts";
import { loadProblem } from "./load-problem.ts";
import pictureStyles from "./Picture.module.css";
import styles from "./Problem.module.css";
import { RunViewContext } from "./run-view.ts";

interface ProblemProps {
  readonly type: ProblemTypeId;
  readonly seed: number;
  /** The answer so far, which may be untrusted JSON. Null means that there's none. */
  readonly answer: unknown;
  readonly onAnswer?: (answer: unknown) => void;
  /**
   * `practice` lets the learner check the answer and then plays the worked solution. `assignment` only takes an answer.
   * `review` shows a finished answer with its marks and the worked solution.
   */
  readonly mode: "practice" | "assignment" | "review";
  /** Reports the grade when the learner checks an answer or gives up. */
  readonly onGraded?: (grade: Grade) => void;
  /** The controls that follow the feedback, such as a button for the next problem. */
  readonly next?: ReactNode;
}

/** One practice problem, which the learner answers on its picture. Its task is an `h2`. */
export function Problem(props: ProblemProps) {
  return (
    <NamesContext value={asWritten}>
      <LazyBoundary
        key={`${props.type} ${props.seed} ${props.mode}`}
        fallback={<div className={styles.loading} aria-busy="true" />}
      >
        <LoadedProblem {...props} />
      </LazyBoundary>
    </NamesContext>
  );
}

const VIEWS = [
  { value: "answer", label: "Your answer" },
  { value: "solution", label: "Solution" },
] as const;

function LoadedProblem({
  type,
  seed,
  answer: given,
  onAnswer,
  mode,
  onGraded,
  next,
}: ProblemProps) {
  const { problem, Picture, readAnswer } = use(loadProblem(type, seed));
  const RunView = use(RunViewContext);
  const answer = readAnswer(given);
  const [isChecked, setChecked] = useState(mode === "review");
  const grade = useGrade(problem, isChecked ? JSON.stringify(answer) : null, onGraded);
  const [view, setView] = useState<"answer" | "solution">("answer");
  const [step, setStep] = useState(-1);
  const [frame, width] = useWidth();
  const heading = useId();
  const worked = grade && (grade.worked ?? problem.worked);
  const showsSolution = grade !== null && (view === "solution" || answer === null);
  return (
    <section aria-labelledby={heading} className={styles.problem} data-problem={type}>
      <div className={styles.columns} data-solved={worked !== null}>
        <div className={styles.question}>
          <h2 id={heading}>{problem.task}</h2>
          <p className={styles.instructions}>{problem.instructions}</p>
          <div className={styles.frame}>
            <div ref={frame} className={pictureStyles.picture}>
              {width > 0 && (
                <Picture
                  question={problem.question}
                  answer={showsSolution ? problem.solution : answer}
                  onAnswer={isChecked ? null : (onAnswer ?? null)}
                  marks={grade && !showsSolution ? grade.marks : {}}
                  focus={worked?.steps[step]?.focus ?? []}
                  width={width}
                />
              )}
            </div>
          </div>
          {mode === "practice" && !grade && (
            <div className={styles.actions}>
              <Button variant="act" disabled={answer === null} onClick={() => setChecked(true)}>
                Check
              </Button>
              {answer === null && (
                <Button variant="plain" onClick={() => setChecked(true)}>
                  Show the solution
                </Button>
              )}
            </div>
          )}
          {grade && (
            <>
              <Feedback
                grade={grade}
                text={
                  answer === null && mode === "practice" ? "Here’s the solution." : grade.feedback
                }
                takesFocus={mode === "practice"}
              />
              <div className={styles.actions}>
                {next}
                {answer !== null && grade.score < 1 && (
                  <Segmented
                    name="Picture"
                    choices={
                      mode === "review" ? [{ ...VIEWS[0], label: "Answer" }, VIEWS[1]] : VIEWS
                    }
                    value={view}
                    onChange={setView}
                  />
                )}
              </div>
            </>
          )}
        </div>
        {worked && (
          <section aria-label="Worked solution" className={styles.worked}>
            <h3>Worked solution</h3>
            <p>{worked.summary}</p>
            <LazyBoundary>
              {/* oxlint-disable-next-line react/static-components -- The context always provides the same component. */}
              <RunView worked={worked} plays={mode === "practice"} onStep={setStep} />
            </LazyBoundary>
          </section>
        )}
      </div>
    </section>
  );
}

/** Grades an answer that is given as JSON text. Returns null while `json` is null or the worker is busy. */
function useGrade(problem: ProblemData, json: string | null, onGraded: ProblemProps["onGraded"]) {
  const [graded, setGraded] = useState<{ json: string; grade?: Grade; error?: unknown } | null>(
    null,
  );
  const report = useRef(onGraded);
  useEffect(() => {
    report.current = onGraded;
  });
  useEffect(() => {
    if (json === null) return undefined;
    let isWanted = true;
    keepTrying(() => requestGrade(problem, JSON.parse(json))).then(
      (grade) => {
        if (!isWanted) return;
        setGraded({ json, grade });
        markProblemSeen(problem.type, problem.seed);
        report.current?.(grade);
      },
      (error: unknown) => setGraded({ json, error }),
    );
    return () => void (isWanted = false);
  }, [problem, json]);
  if (graded?.error) throw graded.error;
  return graded?.json === json ? (graded.grade ?? null) : null;
}

interface FeedbackProps {
  readonly grade: Grade;
  readonly text: string;
  /** Whether to take the focus from the Check button, which has just disappeared. */
  readonly takesFocus: boolean;
}

function Feedback({ grade: { score }, text, takesFocus }: FeedbackProps) {
  const element = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (takesFocus) element.current?.focus();
  }, [takesFocus]);
  return (
    <p
      ref={element}
      role="status"
      tabIndex={-1}
      className={styles.feedback}
      data-right={score === 1}
    >
      {text}
      {score > 0 && score < 1 && <b> Score: {Math.min(99, Math.round(score * 100))}%</b>}
    </p>
  );
}

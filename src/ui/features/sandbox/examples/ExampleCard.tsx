import { Play, Wrench } from "lucide-react";
import { useState } from "react";
import { useStore } from "zustand";
import { findLesson } from "../../../../lessons/catalog/lessons.ts";
import { exampleDesign, exampleWithId, trialScript } from "../../../../sandbox/content/examples.ts";
import type { Example, Experiment, Trial } from "../../../../sandbox/content/examples/example.ts";
import type { Design } from "../../../../sandbox/design/design.ts";
import { designLines } from "../../../../sandbox/design/text.ts";
import { Button } from "../../../components/Button.tsx";
import { useLab, usePage, useRun } from "../../../components/lab-context.ts";
import { asWritten, NamesContext } from "../../../components/names-context.ts";
import { scheduleIn, stepsOf } from "../../../store/design-scripts.ts";
import { getDesigns } from "../../../store/designs.ts";
import { progress } from "../../../store/progress.ts";
import { linkTo } from "../../../store/routes.ts";
import { ProgressMark } from "../../home/ProgressMark.tsx";
import { experimentEntry, hasTried } from "./example-progress.ts";
import styles from "./ExampleCard.module.css";

/** Returns what Undo calls a run of an experiment. It's also how the card recognizes the run that is open. */
function changeName({ title }: Experiment, isFixed: boolean): string {
  return `${isFixed ? "the fix for " : ""}“${title}”`;
}

function trialsOf(experiment: Experiment, withFix: boolean): Trial[] {
  return withFix ? [experiment, experiment.fix] : [experiment];
}

function isPlace(line: string): boolean {
  return line.startsWith("place ");
}

/** Returns whether two designs behave alike, wherever their components are drawn. */
function isSameDesign(a: Design, b: Design): boolean {
  const text = (design: Design) =>
    designLines(design)
      .filter((line) => !isPlace(line))
      .join("\n");
  return text(a) === text(b);
}

/** Describes the open example and offers its experiments. It renders nothing for other designs. */
export function ExampleCard() {
  const example = usePage(({ designSource: source }) =>
    source?.type === "example" ? exampleWithId(source.id) : undefined,
  );
  return example && <Card key={example.id} example={example} />;
}

function Card({ example }: { readonly example: Example }) {
  const lab = useLab();
  const design = usePage((page) => page.manifest?.design);
  // The list of replaced runs is empty while a run opens, which would close the experiment and drop the focus.
  const [opening, setOpening] = useState<string | null>(null);
  const opened = usePage((page) => page.replacedRuns.at(-1)?.change);
  const change = opening ?? opened;
  const running = example.experiments.find((experiment) =>
    [false, true].some((isFixed) => changeName(experiment, isFixed) === change),
  );
  const isChanged = !running && design && !isSameDesign(design, exampleDesign(example));

  /** An experiment always restarts the example, so that the run on screen is the one whose claims are tested. */
  async function run(index: number, withFix: boolean): Promise<void> {
    const experiment = example.experiments[index]!;
    const name = changeName(experiment, withFix);
    const script = () => trialScript(example, trialsOf(experiment, withFix));
    setOpening(name);
    const rejection = await getDesigns(lab).showRun(script, name, {
      designSource: { type: "example", id: example.id },
      isDesignCopy: false,
    });
    setOpening((latest) => (latest === name ? null : latest));
    if (!rejection) progress.done(experimentEntry(example, index));
  }

  return (
    <NamesContext value={asWritten}>
      <section aria-label="Example" aria-busy={opening !== null} className={styles.card}>
        <h2>{example.title}</h2>
        <p>{example.summary}</p>
        {isChanged && (
          <p className={styles.changed}>
            You’ve changed this example. Experiments start from the original.
            <Button onClick={() => void getDesigns(lab).startOver()}>Restore the original</Button>
          </p>
        )}
        <h3>Try this</h3>
        <ul>
          {example.experiments.map((experiment, index) => (
            <ExperimentItem
              key={experiment.title}
              example={example}
              index={index}
              isRunning={experiment === running}
              isFixed={change === changeName(experiment, true)}
              isOpening={opening !== null}
              onRun={(withFix) => void run(index, withFix)}
            />
          ))}
        </ul>
      </section>
    </NamesContext>
  );
}

interface ExperimentItemProps {
  readonly example: Example;
  readonly index: number;
  readonly isRunning: boolean;
  /** Whether it's running with its fix. */
  readonly isFixed: boolean;
  readonly isOpening: boolean;
  readonly onRun: (withFix: boolean) => void;
}

function ExperimentItem(props: ExperimentItemProps) {
  const { example, index, isRunning, isFixed, isOpening, onRun } = props;
  const experiment = example.experiments[index]!;
  const isTried = useStore(progress.list, (list) => hasTried(list, example, index));
  const lessons = experiment.lessons.flatMap((id) => findLesson(id) ?? []);
  return (
    <li data-running={isRunning}>
      <button
        type="button"
        className={styles.experiment}
        aria-current={isRunning}
        title="Restart the example and run this experiment"
        onClick={() => onRun(false)}
      >
        <Play aria-hidden="true" />
        <span>
          {experiment.title}
          {!isRunning && lessons.length > 0 && (
            <small>{lessons.map(({ title }) => title).join(" · ")}</small>
          )}
        </span>
        {isTried && <ProgressMark mark={{ type: "done", label: "Tried" }} />}
        {isTried && <span className="hidden">, tried</span>}
      </button>
      <div aria-live="polite">
        {isRunning && (
          <p>
            <strong>{isFixed ? "The fix: " : "Watch: "}</strong>
            {(isFixed ? experiment.fix : experiment).text}
          </p>
        )}
      </div>
      {isRunning && (
        <>
          <div className={styles.actions}>
            <Button variant={isFixed ? "outlined" : "act"} onClick={() => onRun(!isFixed)}>
              {!isFixed && <Wrench aria-hidden="true" />}
              {isFixed ? "Replay without the fix" : "Replay with a fix"}
            </Button>
            {!isOpening && <RunNote trials={trialsOf(experiment, isFixed)} />}
          </div>
          {lessons.map(({ id, title }) => (
            <a key={id} href={linkTo(id, null)}>
              Lesson: {title}
            </a>
          ))}
        </>
      )}
    </li>
  );
}

/** Counts down the simulated seconds until the first timed line, or warns that the run is no longer the one described. */
function RunNote({ trials }: { readonly trials: readonly Trial[] }) {
  const schedule = scheduleIn(trials.flatMap(({ lines }) => lines).join("\n"));
  const isChanged = useRun((run) => {
    const steps = stepsOf(run).filter(({ text }) => !isPlace(text));
    return steps.length !== schedule.length || steps.some(({ at }, i) => at !== schedule[i]!.at);
  });
  const start = schedule[0]?.at ?? 0;
  const seconds = useRun(({ time }) => Math.max(0, Math.ceil((start - time) / 1e6)));
  if (isChanged) return <small>You’ve changed this run, so its result may differ.</small>;
  return seconds > 0 && <small>{`Starts in ${seconds} s`}</small>;
}

import { Lightbulb } from "lucide-react";
import { useState } from "react";
import { findLesson } from "../../../../lessons/catalog/lessons.ts";
import { goalsOf, type Challenge } from "../../../../sandbox/content/challenges/challenge.ts";
import { Button } from "../../../components/Button.tsx";
import { linkTo } from "../../../store/routes.ts";
import styles from "./Challenges.module.css";
import { Goals } from "./Goals.tsx";
import { TestControls } from "./TestControls.tsx";
import { useChallenge } from "./use-challenge.ts";
import { useTest, type Test } from "./use-test.ts";

interface Props {
  readonly challenge: Challenge;
}

/** Shows the open challenge's story, goals, results, and hints. */
export function ChallengePane() {
  const challenge = useChallenge();
  return challenge && <Pane key={challenge.id} challenge={challenge} />;
}

function Pane({ challenge }: Props) {
  const test = useTest(challenge);
  return (
    <section aria-label="Challenge" className={styles.pane}>
      <h2>{challenge.task}</h2>
      <p>{challenge.story}</p>
      <Goals challenge={challenge} test={test} />
      <TestControls challenge={challenge} test={test} />
      <LearnWhy challenge={challenge} test={test} />
      <div>
        <h3>What the test does</h3>
        <ul className={styles.schedule}>
          {challenge.schedule.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </div>
      <Hints challenge={challenge} />
    </section>
  );
}

/** Explains the first goal that the design missed. It stays after an edit, so that the user can work from it. */
function LearnWhy({ challenge, test: { verdicts } }: Props & { readonly test: Test }) {
  const index = verdicts?.findIndex(({ isMet }) => !isMet) ?? -1;
  const goal = goalsOf(challenge)[index];
  if (!goal) return null;
  const { example } = verdicts![index]!;
  const lesson = findLesson(goal.lesson);
  return (
    <div className={styles.why}>
      <h3>Learn why</h3>
      {example !== null && <p>{example}</p>}
      <p>{goal.why}</p>
      {lesson && <a href={linkTo(lesson.id, null)}>{`Lesson: ${lesson.title}`}</a>}
    </div>
  );
}

function Hints({ challenge: { hints } }: Props) {
  const [shown, setShown] = useState(0);
  const left = hints.length - shown;
  const next = shown === 0 ? "Show a hint" : left > 1 ? "Show another hint" : "Show a solution";
  return (
    <div className={styles.hints}>
      <ol aria-label="Hints" aria-live="polite">
        {hints.slice(0, shown).map((hint) => (
          <li key={hint}>{hint}</li>
        ))}
      </ol>
      <Button onClick={() => setShown(left > 0 ? shown + 1 : 0)}>
        <Lightbulb aria-hidden="true" />
        {left > 0 ? next : "Hide the hints"}
      </Button>
    </div>
  );
}

import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import type { Beat, Question } from "../../../lessons/catalog/lesson-scenes.ts";
import { linkToReference } from "../../store/routes.ts";
import { EndOfLesson } from "./EndOfLesson.tsx";
import { Figures } from "./figures/Figures.tsx";
import { NodePeek } from "./NodePeek.tsx";
import styles from "./Scenes.module.css";
import { Text } from "./Text.tsx";
import { ExerciseCard } from "./ExerciseCard.tsx";
import { useFit } from "./use-fit.ts";
import { useLessonPlayer } from "./use-lesson-player.ts";
import type { Level } from "../../../worker/messages/level.ts";
import { usePage } from "../../components/lab-context.ts";

interface ScenePaneProps {
  /** Whether this is presenter mode, which shows only questions, figures, tables, and formulas. */
  readonly brief: boolean;
}

/** The pane beside the canvas. It shows the explanation at the learner's level, a question, or an exercise. */
export function ScenePane({ brief }: ScenePaneProps) {
  const player = useLessonPlayer();
  const { id, lesson, scene, part, exercise, settled } = useStore(player.state);
  const level = usePage((page) => page.level);
  const pane = useRef<HTMLElement>(null);
  useEffect(() => {
    pane.current?.scrollTo(0, 0);
  }, [scene, part]);
  useFit(pane, brief && lesson !== null);
  const currentScene = lesson?.scenes[scene];
  const currentPart = currentScene?.parts[part];
  if (!lesson) return <aside className={styles.pane} />;
  if (!currentScene || !currentPart)
    return (
      <aside ref={pane} className={styles.pane} aria-label="Explanation">
        {brief ? (
          <>
            <h2>Key takeaways</h2>
            <Text html={lesson.remember} />
          </>
        ) : (
          <EndOfLesson lesson={lesson} />
        )}
      </aside>
    );
  const last = part === currentScene.parts.length - 1;
  if (brief && !exercise && currentPart.type === "beat")
    return (
      <aside ref={pane} className={styles.pane} aria-label="Explanation" data-brief="true">
        <Text html={currentPart.texts.student ?? ""} />
        <Figures />
      </aside>
    );
  return (
    <aside ref={pane} className={styles.pane} aria-label="Explanation">
      {exercise ? null : currentPart.type === "question" ? (
        <QuestionCard question={currentPart} />
      ) : (
        <>
          <p className={styles.where}>
            Scene {scene + 1} of {lesson.scenes.length}
          </p>
          <h2>{currentScene.title}</h2>
          <div className={styles.meaning} aria-busy={!settled}>
            <BeatText texts={currentPart.texts} level={level} />
          </div>
        </>
      )}
      {!exercise && <Figures />}
      {currentScene.turn && (exercise || (last && !brief)) && (
        <ExerciseCard key={currentScene.turn.title} exercise={currentScene.turn} />
      )}
      {exercise && <NodePeek acts={false} />}
      {exercise && <Figures />}
      {level === "expert" && !brief && id !== null && (
        <p className={styles.reference}>
          <a href={linkToReference(id)}>Deep dive</a>
        </p>
      )}
    </aside>
  );
}

/**
 * Shows the explanation for one step (beat) of the lesson. At the Expert level, the student text comes first and the
 * expert text follows.
 */
function BeatText({ texts, level }: { readonly texts: Beat["texts"]; readonly level: Level }) {
  const { student = "", five = student, expert } = texts;
  return (
    <>
      <Text html={level === "five" ? five : student} />
      {level === "expert" && expert !== undefined && (
        <div className={styles.beyond}>
          <Text html={expert} />
        </div>
      )}
    </>
  );
}

function QuestionCard({ question }: { readonly question: Question }) {
  const player = useLessonPlayer();
  const answer = useStore(player.state, (state) => state.answer);
  const chosen = answer && question.answers[answer.option];
  const settled = chosen?.right === true;
  return (
    <>
      <p className={styles.where}>Question</p>
      {question.text !== "" && <Text html={question.text} />}
      <h2>{question.ask}</h2>
      <ol className={styles.answers}>
        {question.answers.map(({ text, right }, i) => {
          const mine = answer?.option === i;
          return (
            <li key={text}>
              <button
                type="button"
                aria-pressed={mine}
                disabled={settled && !mine}
                data-right={mine ? right : undefined}
                onClick={() => player.choose(i)}
              >
                <kbd aria-hidden="true">{i + 1}</kbd>
                {text}
              </button>
            </li>
          );
        })}
      </ol>
      <div role="status" className={styles.reply}>
        {chosen && <Text html={chosen.reply} />}
      </div>
    </>
  );
}

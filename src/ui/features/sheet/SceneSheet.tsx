import { use } from "react";
import type { LessonScene, Question, SceneLesson } from "../../../lessons/catalog/lesson-scenes.ts";
import { linkToScene } from "../../store/routes.ts";
import { withPresentation } from "../../store/presentation.ts";
import { QrCode } from "../lecture/QrCode.tsx";
import { Pseudocode } from "../pseudocode/Pseudocode.tsx";
import { Text } from "../scenes/Text.tsx";
import { playList } from "./play-list.ts";
import styles from "./SceneSheet.module.css";

interface SceneSheetProps {
  readonly fetched: Promise<SceneLesson>;
  readonly id: string;
}

/**
 * The printable body of a lesson's teaching notes: the lecture plan, each scene's steps and questions, and the
 * practice questions.
 */
export function SceneSheet({ fetched, id }: SceneSheetProps) {
  const lesson = use(fetched);
  return (
    <div className={styles.sheet}>
      {lesson.lecture !== null && (
        <section className={styles.lecture}>
          <h2>For the lecture</h2>
          <p>
            <a
              href={withPresentation(linkToScene(id, lesson.playList[0] ?? null), {
                present: true,
                playList: true,
              })}
            >
              Present these steps
            </a>
          </p>
          <Text html={playList(lesson.lecture, lesson, id)} />
        </section>
      )}
      <section>
        <h2>Before you start</h2>
        <Text html={lesson.opening.problem} />
        <ul>
          {lesson.opening.cast.map(({ text }) => (
            <li key={text}>
              <Text html={text} />
            </li>
          ))}
        </ul>
        <Text html={lesson.opening.knowFirst} />
      </section>
      <h2>Scene by scene</h2>
      {lesson.scenes.map((scene, i) => (
        <PrintedScene key={scene.title} scene={scene} number={i + 1} id={id} />
      ))}
      <section data-answer>
        <h2>Key takeaways</h2>
        <Text html={lesson.remember} />
      </section>
      {lesson.pseudocode && (
        <section>
          <h2>Pseudocode</h2>
          <Pseudocode lines={lesson.pseudocode} />
        </section>
      )}
      <h2>Practice questions</h2>
      <ol className={styles.exam}>
        {lesson.exam.map(({ question, answer }) => (
          <li key={question}>
            <strong>
              <Text html={question} />
            </strong>
            <div data-answer>
              <Text html={answer} />
            </div>
          </li>
        ))}
      </ol>
    </div>
  );
}

interface PrintedSceneProps {
  readonly scene: LessonScene;
  readonly number: number;
  readonly id: string;
}

function PrintedScene({ scene: { title, parts, turn }, number, id }: PrintedSceneProps) {
  let beats = 0;
  return (
    <section className={styles.scene}>
      <QrCode hash={linkToScene(id, `${number}.1`)} label={`QR code for scene ${number}`} />
      <h3>{`${number}. ${title}`}</h3>
      {parts.map((part) => {
        if (part.type === "question") return <PrintedQuestion key={part.ask} question={part} />;
        const step = `${number}.${++beats}`;
        return (
          <p key={step} className={styles.beat}>
            <a href={linkToScene(id, step)}>{step}</a>
            <span>{part.caption}</span>
          </p>
        );
      })}
      {turn && (
        <div className={styles.exercise}>
          <strong>Your turn</strong>
          <Text html={turn.task} />
          <div data-answer>
            <Text html={turn.done} />
          </div>
        </div>
      )}
    </section>
  );
}

function PrintedQuestion({ question: { ask, text, answers } }: { readonly question: Question }) {
  return (
    <div className={styles.question}>
      <strong>{ask}</strong>
      {text !== "" && <Text html={text} />}
      <ol type="a">
        {answers.map((answer) => (
          <li key={answer.text} data-right={answer.right}>
            {answer.text}
            <div data-answer>
              <Text html={answer.reply} />
            </div>
          </li>
        ))}
      </ol>
    </div>
  );
}

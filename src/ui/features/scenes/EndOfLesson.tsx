import { useStore } from "zustand";
import type { SceneLesson } from "../../../lessons/catalog/lesson-scenes.ts";
import { lessons } from "../../../lessons/catalog/lessons.ts";
import { linkToReference } from "../../store/routes.ts";
import { progress } from "../../store/progress.ts";
import { lessonAfter } from "../home/next-lesson.ts";
import { usePage } from "../../components/lab-context.ts";
import { OnRealSystem } from "../recording/OnRealSystem.tsx";
import styles from "./Scenes.module.css";
import { Text } from "./Text.tsx";
import { Pseudocode } from "../pseudocode/Pseudocode.tsx";
import { useIsChildTrack } from "./use-lesson-player.ts";

/** The end of a lesson: key takeaways, practice questions, and links to what comes next. */
export function EndOfLesson({ lesson }: { readonly lesson: SceneLesson }) {
  const id = usePage((page) => page.lesson);
  const child = useIsChildTrack();
  const done = useStore(progress.list);
  const next = id === null ? null : lessonAfter(lessons, done, id);
  return (
    <>
      <p className={styles.where}>{lesson.title}</p>
      <h2>Key takeaways</h2>
      <Text html={lesson.remember} />
      {lesson.pseudocode && (
        <>
          <h2>Pseudocode</h2>
          <Pseudocode lines={lesson.pseudocode} />
        </>
      )}
      {id !== null && !child && <OnRealSystem lesson={id} />}
      {lesson.exam.length > 0 && <h2>Practice questions</h2>}
      {lesson.exam.map(({ question, answer }) => (
        <details key={question} className={styles.exam}>
          <summary>
            <Text html={question} />
          </summary>
          <Text html={answer} />
        </details>
      ))}
      {id !== null && !child && (
        <p>
          <a className={styles.further} href={linkToReference(id)}>
            Deep dive
          </a>
        </p>
      )}
      {next && (
        <p className={styles.nextLesson}>
          <a className={styles.further} href={`#/${next.id}`}>
            Next lesson: {next.title}
          </a>
        </p>
      )}
    </>
  );
}

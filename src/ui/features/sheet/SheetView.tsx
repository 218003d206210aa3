import { Printer } from "lucide-react";
import { useState } from "react";
import { scenesLoader } from "../../../lessons/catalog/lesson-scenes.ts";
import { findLesson, lessons } from "../../../lessons/catalog/lessons.ts";
import { linkTo } from "../../store/routes.ts";
import { Button } from "../../components/Button.tsx";
import { Switch } from "../../components/Switch.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { SceneSheet } from "./SceneSheet.tsx";
import styles from "./SheetView.module.css";

/** A lesson's printable teaching notes: its goal, a script, questions with answers, and links to each step. */
export function SheetView({ lesson }: { readonly lesson: string }) {
  const info = findLesson(lesson);
  const [scenes] = useState(() => scenesLoader(lesson)?.() ?? null);
  const [answers, setAnswers] = useState(true);
  if (!info || !scenes) {
    return (
      <main className={styles.sheet}>
        <div className={styles.page}>
          <h1>Lesson not found</h1>
          <p role="alert">{`There is no lesson “${lesson.slice(0, 60)}”.`}</p>
          <p>
            <a href="#/">All lessons</a>
          </p>
        </div>
      </main>
    );
  }
  const before = info.prerequisites.flatMap((id) => findLesson(id) ?? []);
  const after = lessons.filter((candidate) => candidate.prerequisites.includes(lesson));
  return (
    <main className={styles.sheet} data-answers={answers}>
      <div className={styles.page}>
        <header className={styles.head}>
          <div>
            <p className={styles.small}>{`Teaching notes · ${info.chapter}`}</p>
            <h1>{info.title}</h1>
            <p>{info.summary}</p>
          </div>
          <div className={styles.acts}>
            <a href={linkTo(lesson, null)}>Open lesson</a>
            <Switch on={answers} onChange={setAnswers}>
              Include answers
            </Switch>
            <Button onClick={() => window.print()}>
              <Printer aria-hidden="true" />
              Print
            </Button>
          </div>
        </header>
        <p className={styles.small}>
          {before.length > 0 &&
            `${`Prerequisites: ${before.map(({ title }) => title).join(", ")}.`} `}
          {info.realWorld.length > 0 && `Used in: ${info.realWorld.join(", ")}. `}
          Each link opens the lesson at that step. Press F5 to present in full screen, and use a
          clicker to advance.
        </p>
        <div className={styles.text}>
          <LazyBoundary fallback={<p>Loading…</p>}>
            <SceneSheet fetched={scenes} id={lesson} />
          </LazyBoundary>
        </div>
        <nav aria-label="Related pages" className={styles.after}>
          <a href={linkTo(lesson, null)}>Open lesson</a>
          {after.map((meta) => (
            <a key={meta.id} href={linkTo(meta.id, null)}>
              {`Next: ${meta.title}`}
            </a>
          ))}
          <a href="#/">All lessons</a>
        </nav>
      </div>
    </main>
  );
}

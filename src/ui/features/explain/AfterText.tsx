import { ArrowRight } from "lucide-react";
import { useStore } from "zustand";
import { lessons } from "../../../lessons/catalog/lessons.ts";
import { linkTo, linkToSheet } from "../../store/routes.ts";
import { progress } from "../../store/progress.ts";
import { isOnFollowedPath } from "../home/followed-path.ts";
import { lessonAfter } from "../home/next-lesson.ts";
import { NextStop } from "../home/NextStop.tsx";
import { useLab } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./AfterText.module.css";

/** The links at the end of a lesson's text, which lead to its challenges and to the next lesson. */
export function AfterText({ lesson }: { readonly lesson: string }) {
  const lab = useLab();
  const done = useStore(progress.list);
  const next = isOnFollowedPath(lesson) ? null : lessonAfter(lessons, done, lesson);
  return (
    <nav aria-label="What’s next" className={styles.after}>
      <h2>What’s next?</h2>
      <div className={styles.actions}>
        <Button onClick={() => lab.panels.openPanel("challenges")}>Break it</Button>
      </div>
      <NextStop here={{ type: "lesson", id: lesson }} />
      {next && (
        <a href={linkTo(next.id, null)} className={styles.next}>
          <small>Next lesson</small>
          <strong>
            {next.title}
            <ArrowRight aria-hidden="true" />
          </strong>
          <span>{next.summary}</span>
        </a>
      )}
      <p>
        <a href="#/">All lessons</a>
        <a href={linkToSheet(lesson)}>Teaching notes</a>
      </p>
    </nav>
  );
}

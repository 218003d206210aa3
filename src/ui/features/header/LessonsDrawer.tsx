import { Check } from "lucide-react";
import { chaptersOf } from "../../../lessons/catalog/chapters.ts";
import { lessons } from "../../../lessons/catalog/lessons.ts";
import { CHECK, GLOSSARY, linkTo, linkToSandbox } from "../../store/routes.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Dialog } from "../../components/Dialog.tsx";
import styles from "./LessonsDrawer.module.css";

/** A side drawer that lists the lessons by chapter. */
export function LessonsDrawer() {
  const lab = useLab();
  return (
    <Dialog title="Lessons" from="side" onClose={() => lab.overlays.setOverlay(null)}>
      <LessonsList onChoose={() => lab.overlays.setOverlay(null)} />
    </Dialog>
  );
}

export function LessonsList({ onChoose }: { readonly onChoose?: () => void }) {
  const open = usePage((page) => page.lesson);
  if (lessons.length === 0) return <p className={styles.none}>There are no lessons yet.</p>;
  return (
    <div className={styles.list}>
      {chaptersOf(lessons).map((chapter) => (
        <section key={chapter.title}>
          <h3>{chapter.title}</h3>
          <ul>
            {chapter.lessons.map((lesson) => (
              <li key={lesson.id}>
                <a
                  href={linkTo(lesson.id, null)}
                  aria-current={lesson.id === open ? "page" : undefined}
                  onClick={onChoose}
                >
                  <strong>
                    {lesson.title}
                    {lesson.id === open && <Check aria-hidden="true" />}
                  </strong>
                  <span>{lesson.summary}</span>
                  {lesson.realWorld.length > 0 && (
                    <small>{`Used in: ${lesson.realWorld.slice(0, 4).join(", ")}`}</small>
                  )}
                </a>
              </li>
            ))}
          </ul>
        </section>
      ))}
      <section>
        <h3>Tools</h3>
        <ul>
          <li>
            <a href={linkToSandbox()} onClick={onChoose}>
              <strong>Sandbox</strong>
              <span>Build your own system, turn up the traffic, and find out what it loses.</span>
            </a>
          </li>
          <li>
            <a href="#/" onClick={onChoose}>
              <strong>Lesson map</strong>
              <span>See prerequisites, learning paths, and your progress.</span>
            </a>
          </li>
          <li>
            <a href={linkTo(GLOSSARY, null)} onClick={onChoose}>
              <strong>Glossary</strong>
              <span>Definitions of the terms used in the lessons.</span>
            </a>
          </li>
          <li>
            <a href={linkTo(CHECK, null)} onClick={onChoose}>
              <strong>Consistency checker</strong>
              <span>Paste a client history from your own system to check its guarantees.</span>
            </a>
          </li>
        </ul>
      </section>
    </div>
  );
}

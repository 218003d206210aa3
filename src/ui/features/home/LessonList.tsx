import { useEffect, useState } from "react";
import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { glossary, type Glossary } from "../../../lessons/glossary/index.ts";
import { pictureOf } from "../../../lessons/catalog/pictures.ts";
import { termsByLesson } from "../../../lessons/catalog/term-uses.ts";
import { linkTo, linkToSheet } from "../../store/routes.ts";
import type { Done } from "../../store/progress.ts";
import styles from "./Home.module.css";
import { findLessons } from "./find-lessons.ts";
import { progressMark } from "./marks.ts";
import { ProgressMark } from "./ProgressMark.tsx";

interface LessonListProps {
  readonly lessons: readonly LessonMeta[];
  readonly done: readonly Done[];
}

function Picture({ lesson }: { readonly lesson: string }) {
  const picture = pictureOf(lesson);
  // The markup is trusted, because the build inlines it from the lesson's own file.
  // oxlint-disable-next-line react/no-danger
  return picture && <span dangerouslySetInnerHTML={{ __html: picture }} />;
}

/** Lists the lessons by chapter. The search box matches each lesson's metadata and glossary terms. */
export function LessonList({ lessons, done }: LessonListProps) {
  const [words, setWords] = useState("");
  const [terms, setTerms] = useState<Glossary | null>(null);
  useEffect(() => {
    let canceled = false;
    void glossary().then((known) => {
      if (!canceled) setTerms(known);
    });
    return () => {
      canceled = true;
    };
  }, []);
  const named = (id: string): readonly string[] =>
    (termsByLesson.get(id) ?? []).flatMap((term) => {
      const known = terms?.find(term);
      return known ? [known.term, ...(known.also ?? [])] : [];
    });
  const shown = findLessons(lessons, words, named);
  const chapters = [...new Set(shown.map(({ lesson }) => lesson.chapter))];
  return (
    <>
      <label className={styles.search}>
        <span className="hidden">Search lessons</span>
        <input
          type="search"
          placeholder="Search lessons"
          value={words}
          onChange={(event) => setWords(event.target.value)}
        />
      </label>
      <p role="status" className={styles.small}>
        {words.trim() === ""
          ? `${lessons.length} lessons.`
          : shown.length === 0
            ? "No lessons match. Try another search or check the glossary."
            : `${shown.length} of ${lessons.length} lessons.`}
      </p>
      {chapters.map((chapter) => (
        <section key={chapter} className={styles.chapter}>
          <h3>{chapter}</h3>
          <ul>
            {shown
              .filter(({ lesson }) => lesson.chapter === chapter)
              .map(({ lesson, matchedTerms }) => {
                const mark = progressMark(done, lesson.id);
                return (
                  <li key={lesson.id} className={styles.lesson}>
                    <a href={linkTo(lesson.id, null)} tabIndex={-1} aria-hidden="true">
                      <Picture lesson={lesson.id} />
                    </a>
                    <div>
                      <ProgressMark mark={mark} />
                      <h4>
                        <a href={linkTo(lesson.id, null)}>{lesson.title}</a>
                      </h4>
                      <span className="hidden">, {mark.label}</span>
                      <p>{lesson.summary}</p>
                      <small>
                        {lesson.realWorld.length > 0 &&
                          `${`Used in: ${lesson.realWorld.join(", ")}.`} `}
                        {matchedTerms.length > 0 && `${`Covers: ${matchedTerms.join(", ")}.`} `}
                        <span aria-hidden="true">
                          {mark.type !== "new" && `${`Progress: ${mark.label}.`} `}
                        </span>
                        <a href={linkToSheet(lesson.id)}>Teaching notes</a>
                      </small>
                    </div>
                  </li>
                );
              })}
          </ul>
        </section>
      ))}
    </>
  );
}

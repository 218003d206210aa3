import { useEffect, useState } from "react";
import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { loadPaths, type ResolvedPath } from "../../../lessons/paths/paths.ts";
import { plural } from "../../../sim/text/plural.ts";
import { linkTo, linkToSheet } from "../../store/routes.ts";
import type { Done } from "../../store/progress.ts";
import styles from "./Home.module.css";
import { progressMark } from "./marks.ts";
import { ProgressMark } from "./ProgressMark.tsx";

interface PathsProps {
  readonly lessons: readonly LessonMeta[];
  readonly done: readonly Done[];
  /** The ID of the path to list first. */
  readonly first: string | null;
}

/** Lists the learning paths, which are sequences of lessons for a course, a lecture, or self-study. */
export function Paths({ lessons, done, first }: PathsProps) {
  const [paths, setPaths] = useState<readonly ResolvedPath[]>([]);
  useEffect(() => {
    let canceled = false;
    void loadPaths(lessons).then((fetched) => {
      if (!canceled) setPaths(fetched);
    });
    return () => {
      canceled = true;
    };
  }, [lessons]);
  return (
    <div className={styles.paths}>
      {paths
        .toSorted((a, b) => Number(b.id === first) - Number(a.id === first))
        .map((path) => (
          <section key={path.id} data-path={path.id} className={styles.path}>
            <h3>{path.title}</h3>
            <p>{path.summary}</p>
            <ol>
              {path.steps.map((step) => (
                <li key={step.title}>
                  <small>{step.when}</small>
                  <strong>{step.title}</strong>
                  <p>{step.text}</p>
                  <ul>
                    {step.lessons.map((lesson) => {
                      const mark = progressMark(done, lesson.id);
                      return (
                        <li key={lesson.id}>
                          <ProgressMark mark={mark} />
                          <span>
                            <a href={linkTo(lesson.id, null)}>{lesson.title}</a>
                            <span className="hidden">, {mark.label}</span>
                            {" · "}
                            <a href={linkToSheet(lesson.id)}>
                              Teaching notes
                              <span className="hidden"> {`for ${lesson.title}`}</span>
                            </a>
                          </span>
                        </li>
                      );
                    })}
                  </ul>
                </li>
              ))}
            </ol>
            {path.missing > 0 && (
              <p className={styles.small}>
                {plural(
                  path.missing,
                  "One more part of this path has no lessons yet.",
                  "{n} more parts of this path have no lessons yet.",
                )}
              </p>
            )}
          </section>
        ))}
    </div>
  );
}

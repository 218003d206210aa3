import { useEffect, useState } from "react";
import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { pathsOf, type WalkablePath } from "../../../lessons/paths/paths.ts";
import { plural } from "../../../sim/text/plural.ts";
import { linkTo, linkToSheet } from "../../store/routes.ts";
import type { Done } from "../../store/progress.ts";
import styles from "./Home.module.css";
import { markOf } from "./marks.ts";
import { ProgressMark } from "./ProgressMark.tsx";

interface PathsProps {
  readonly cards: readonly LessonMeta[];
  readonly done: readonly Done[];
  /** The ID of the path to list first. */
  readonly first: string | null;
}

/** Lists the learning paths, which are sequences of lessons for a course, a lecture, or self-study. */
export function Paths({ cards, done, first }: PathsProps) {
  const [paths, setPaths] = useState<readonly WalkablePath[]>([]);
  useEffect(() => {
    let gone = false;
    void pathsOf(cards).then((fetched) => {
      if (!gone) setPaths(fetched);
    });
    return () => {
      gone = true;
    };
  }, [cards]);
  return (
    <div className={styles.paths}>
      {paths
        .toSorted((a, b) => Number(b.id === first) - Number(a.id === first))
        .map((path) => (
          <section key={path.id} className={styles.path}>
            <h3>{path.title}</h3>
            <p>{path.summary}</p>
            <ol>
              {path.steps.map((step) => (
                <li key={step.title}>
                  <small>{step.when}</small>
                  <strong>{step.title}</strong>
                  <p>{step.text}</p>
                  <ul>
                    {step.lessons.map((card) => {
                      const mark = markOf(done, card.id);
                      return (
                        <li key={card.id}>
                          <ProgressMark mark={mark} />
                          <span>
                            <a href={linkTo(card.id, null)}>{card.title}</a>
                            <span className="hidden">, {mark.says}</span>
                            {" · "}
                            <a href={linkToSheet(card.id)}>
                              Teaching notes
                              <span className="hidden"> {`for ${card.title}`}</span>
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

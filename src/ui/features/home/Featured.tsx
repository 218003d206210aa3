import { findLesson } from "../../../lessons/catalog/lessons.ts";
import { linkTo } from "../../store/routes.ts";
import { ElectionArt, OverloadArt, PartitionArt } from "./CardArt.tsx";
import styles from "./Cards.module.css";
import { LessonFacts } from "./LessonFacts.tsx";

const FEATURED = [
  {
    id: "cap",
    Art: PartitionArt,
    question:
      "The network splits in two. Should your database refuse to answer, or risk a stale answer?",
  },
  {
    id: "raft-election",
    Art: ElectionArt,
    question: "The leader just crashed. How do the other servers agree on exactly one new leader?",
  },
  {
    id: "microservices",
    Art: OverloadArt,
    question: "The least important service slows down. Why does the whole shop stop taking orders?",
  },
] as const;

/** A few lessons that show what the site can do. */
export function Featured() {
  return (
    <section aria-labelledby="featured">
      <h2 id="featured">Featured lessons</h2>
      <div className={styles.featured}>
        {FEATURED.map(({ id, Art, question }) => {
          const lesson = findLesson(id);
          return (
            lesson && (
              <a key={id} className={styles.card} href={linkTo(id, null)}>
                <Art />
                <strong>{lesson.title}</strong>
                <span>{question}</span>
                <LessonFacts lesson={lesson} />
              </a>
            )
          );
        })}
      </div>
    </section>
  );
}

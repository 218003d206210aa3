import { useState, type ReactNode } from "react";
import { useStore } from "zustand";
import { byChapter } from "../../../lessons/catalog/chapters.ts";
import { lessons } from "../../../lessons/catalog/lessons.ts";
import { CHECK, GLOSSARY, linkTo } from "../../store/routes.ts";
import { remember, remembered } from "../../store/preferences.ts";
import { progress } from "../../store/progress.ts";
import { Segmented } from "../../components/Segmented.tsx";
import { ConceptMap } from "./ConceptMap.tsx";
import styles from "./Home.module.css";
import { LessonList } from "./LessonList.tsx";
import { nextLesson } from "./next-lesson.ts";
import { Paths } from "./Paths.tsx";
import { ProgressTools } from "./ProgressTools.tsx";

const VIEWS = ["list", "map", "paths"] as const;
type View = (typeof VIEWS)[number];

const SORTED_LESSONS = byChapter(lessons);

/** Common reasons for visiting the site, each paired with a suggested sequence of lessons (a learning path). */
const GOALS = [
  { path: "exam", label: "pass an exam in three weeks" },
  { path: "interview", label: "prepare for an interview" },
  { path: "lecture", label: "give a lecture" },
  { path: "course", label: "teach a course" },
] as const;

interface HomeProps {
  /** The live cluster that runs behind the welcome text. */
  readonly cluster: ReactNode;
}

/** The home page: the lessons, their suggested order, and the user's progress. */
export function Home({ cluster }: HomeProps) {
  const done = useStore(progress.list);
  const [view, setView] = useState<View>(() => remembered("home", VIEWS, "list"));
  const [path, setPath] = useState<string | null>(null);
  const next = nextLesson(lessons, done);
  return (
    <main className={styles.home}>
      <section className={styles.hero} aria-label="A cluster to break">
        {cluster}
        <div className={styles.welcome}>
          <h1>Break a distributed system. See why it breaks.</h1>
          <p>
            This is a real Raft cluster running in your browser. Drag across it to split the
            network.
          </p>
          {next && (
            <a href={linkTo(next.id, null)} className={styles.next}>
              {`${done.length > 0 ? "Continue:" : "Start:"} ${next.title}`}
            </a>
          )}
        </div>
      </section>
      <div className={styles.page}>
        <p className={styles.goals}>
          I want to…
          {GOALS.map(({ path, label }) => (
            <button
              key={path}
              type="button"
              onClick={() => {
                setView("paths");
                setPath(path);
              }}
            >
              {label}
            </button>
          ))}
        </p>
        <section aria-label="Lessons">
          <div className={styles.row}>
            <h2>Lessons</h2>
            <Segmented
              name="View"
              choices={[
                { value: "list", label: "List" },
                { value: "map", label: "Map" },
                { value: "paths", label: "Learning paths" },
              ]}
              value={view}
              onChange={(chosen) => {
                remember("home", chosen);
                setView(chosen);
              }}
            />
          </div>
          {view === "map" && (
            <>
              <ConceptMap lessons={SORTED_LESSONS} done={done} next={next?.id ?? null} />
              <p className={styles.small}>
                Arrows point from each lesson to the lessons that build on it. Use the arrow keys to
                move around the map, and press Enter to open a lesson.
              </p>
            </>
          )}
          {view === "list" && <LessonList lessons={SORTED_LESSONS} done={done} />}
          {view === "paths" && <Paths lessons={lessons} done={done} first={path} />}
        </section>
        <section aria-label="Tools" className={styles.toolLinks}>
          <a href={linkTo(GLOSSARY, null)}>
            <strong>Glossary</strong>
            <span>Definitions of the terms used in the lessons, from simple to expert.</span>
          </a>
          <a href={linkTo(CHECK, null)}>
            <strong>Consistency checker</strong>
            <span>Paste a client history from your own system to check its guarantees.</span>
          </a>
        </section>
        <ProgressTools done={done} />
      </div>
    </main>
  );
}

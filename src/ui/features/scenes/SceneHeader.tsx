import { ChevronDown } from "lucide-react";
import { useId } from "react";
import { useStore } from "zustand";
import { doneIn, progress } from "../../store/progress.ts";
import { countScenes } from "../../store/scene-positions.ts";
import { Logo } from "../header/Logo.tsx";
import { useLab, usePage } from "../../components/lab-context.ts";
import { LEVEL_LABELS, LevelSwitch } from "../explain/LevelSwitch.tsx";
import { EditLink } from "./EditLink.tsx";
import styles from "./SceneHeader.module.css";
import { StarCount } from "./Stars.tsx";
import { useLessonPlayer } from "./use-lesson-player.ts";

/** Shows the lesson's progress, the explanation level, and a button for the lab. On a phone, the controls are in a menu. */
export function SceneHeader({ onPresent }: { readonly onPresent: () => void }) {
  const lab = useLab();
  const player = useLessonPlayer();
  const menu = useId();
  const { lesson } = useStore(player.state);
  const level = usePage((page) => page.level);
  const title = usePage((page) => page.lessonMeta?.title);
  const isEmbedded = usePage((page) => page.embed !== null);
  const close = (): void => {
    const element = document.getElementById(menu);
    if (element?.matches(":popover-open")) element.hidePopover();
  };
  return (
    <header className={styles.header}>
      {isEmbedded ? (
        <a
          className={styles.home}
          href={player.link("class")}
          target="_blank"
          rel="noreferrer"
          aria-label="Open in Netsplit, in a new window"
          title="Open in Netsplit"
        >
          <Logo />
        </a>
      ) : (
        <a className={styles.home} href="#/" aria-label="Netsplit home">
          <Logo />
        </a>
      )}
      <h1>{lesson?.title ?? title}</h1>
      <SceneBars />
      <StarCount />
      <button type="button" popoverTarget={menu} className={styles.menu}>
        {LEVEL_LABELS[level]}
        <ChevronDown aria-hidden="true" />
      </button>
      <div id={menu} popover="auto" className={styles.choices}>
        <LevelSwitch hasChild={lesson?.child !== null} onChange={close} />
        {!isEmbedded && (
          <>
            <button type="button" aria-keyshortcuts="F" className={styles.desk} onClick={onPresent}>
              Present
            </button>
            <button type="button" onClick={() => void lab.loader.open({ lab: true })}>
              Lab
            </button>
            <EditLink />
          </>
        )}
      </div>
    </header>
  );
}

/** Shows a progress bar for each scene. Scenes that the learner has completed stay marked. */
function SceneBars() {
  const player = useLessonPlayer();
  const { id, lesson, scene, part } = useStore(player.state);
  const list = useStore(progress.list);
  if (!lesson || id === null) return null;
  const done = new Set(doneIn(list, id, "scene").map((entry) => entry.id));
  return (
    <ol className={styles.bars} aria-label="Scenes">
      {lesson.scenes.map(({ title, parts, skipped, isOptional }, i) => {
        if (skipped) return null;
        const { number } = countScenes(lesson, i);
        const fraction = i < scene ? 1 : i > scene ? 0 : (part + 1) / parts.length;
        const name = isOptional ? `${title} (optional)` : title;
        const finished = done.has(String(i + 1));
        return (
          <li key={title}>
            <button
              type="button"
              title={`${number}. ${name}`}
              aria-label={`Scene ${number}: ${name}${finished ? ", finished" : ""}`}
              aria-current={i === scene ? "step" : undefined}
              data-done={finished}
              data-optional={isOptional}
              onClick={() => void player.goTo(i)}
            >
              <span style={{ width: `${100 * fraction}%` }} />
            </button>
          </li>
        );
      })}
    </ol>
  );
}

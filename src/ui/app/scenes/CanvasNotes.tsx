import { use } from "react";
import { useStore } from "zustand";
import { ChildWords } from "../../components/ChildWords.tsx";
import { usePage, useRun } from "../../components/lab-context.ts";
import styles from "./CanvasNotes.module.css";
import { withWrongAnswers, wrongAnswersIn } from "../../features/overlays/wrong-answers.ts";
import { sceneNodes } from "../../features/scenes/figures/selectors.ts";
import { Stacked } from "../../features/scenes/figures/stacked.ts";
import { omittedWords } from "./omitted-words.ts";
import { useIsChildTrack, useLessonPlayer } from "../../features/scenes/use-lesson-player.ts";

/** On a phone, shows the highlighted nodes' words that the canvas had to leave out. Two runs have result chips instead. */
export function CanvasNotes() {
  const paired = useStore(useLessonPlayer().state, ({ second }) => second !== null);
  return use(Stacked) && !paired ? <Notes /> : null;
}

function Notes() {
  const staged = usePage((page) => page.staged);
  const manifest = usePage((page) => page.manifest);
  const run = useRun((shown) => shown);
  const child = useIsChildTrack();
  if (!staged || !manifest || staged.shows !== null) return null;
  const nodes = withWrongAnswers(run.nodes, wrongAnswersIn(run, staged.flags ?? []));
  const lit = sceneNodes(manifest, staged).filter(
    ({ id }) => staged.light?.nodes.includes(id) ?? true,
  );
  return (
    <ul className={styles.notes} aria-label="Status">
      <ChildWords>
        {omittedWords(lit, nodes, child).map(({ part, subjects, text, note, severity }) => (
          <li key={`${part} ${subjects[0]} ${text}`} data-omitted={part} data-severity={severity}>
            <b>
              {subjects.length > 3
                ? `${subjects[0]} and ${subjects.length - 1} more`
                : subjects.join(", ")}
            </b>{" "}
            {text}
            {note !== undefined && <> ({note})</>}
          </li>
        ))}
      </ChildWords>
    </ul>
  );
}

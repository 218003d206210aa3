import { useStore } from "zustand";
import { ChildWords } from "../../components/ChildWords.tsx";
import { usePage, useRun } from "../../components/lab-context.ts";
import type { LessonPlayerState } from "../../store/lesson-session.ts";
import { flaggedVerdicts } from "../overlays/highlighted.ts";
import { withWrongAnswers, wrongAnswersIn } from "../overlays/wrong-answers.ts";
import { measure } from "./results.ts";
import styles from "./TwoRuns.module.css";
import { useIsChildTrack, useLessonPlayer } from "./use-lesson-player.ts";

interface RunTitleProps {
  readonly second: NonNullable<LessonPlayerState["second"]>;
  readonly which: "top" | "bottom";
}

/** Shows the title of one of a scene's two runs, with the results measured in that run so far. */
export function RunTitle({ second, which }: RunTitleProps) {
  const player = useLessonPlayer();
  const beside = useStore(player.state, () => player.beside);
  const track = useIsChildTrack() ? "child" : "student";
  const loading = usePage((page) => page.staged === null);
  const top = useRun((run) => run);
  const bottom = useStore(second.run.shown);
  const flags = usePage((page) => page.staged?.flags);
  if (!beside || loading) return null;
  const run = which === "top" ? top : bottom;
  // A request can succeed while the system breaks a guarantee. Green would then contradict the red flag beside it.
  const flagged = flaggedVerdicts(run, flags).length > 0;
  const nodes = withWrongAnswers(run.nodes, wrongAnswersIn(run, flags ?? []));
  return (
    <div className={styles.title} data-run={which}>
      <h2>{beside.titles[which === "top" ? 0 : 1]}</h2>
      <ChildWords>
        {beside.results.map((source) => {
          const result = measure(source, { ...run, nodes }, second.opens, track);
          return (
            result && (
              <span
                key={source.label}
                data-tone={flagged && result.tone === "good" ? "plain" : result.tone}
              >
                {result.text}
              </span>
            )
          );
        })}
      </ChildWords>
    </div>
  );
}

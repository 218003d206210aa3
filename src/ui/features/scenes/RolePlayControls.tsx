import { Check, Lightbulb, RotateCcw } from "lucide-react";
import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import { useTap } from "../../components/use-tap.ts";
import { Win } from "../wins/Win.tsx";
import { Blanks } from "./Blanks.tsx";
import styles from "./RolePlay.module.css";
import bar from "./SceneCaption.module.css";
import { Text } from "./Text.tsx";
import { useLessonPlayer } from "./use-lesson-player.ts";
import { useRoleOnCanvas } from "./use-role-on-canvas.ts";
import verdict from "./Verdict.module.css";

/** Matches a setup and a question that each fit on a line of a wide stage, but that don't fit together. */
const SETUP = /^(?=.{76})(.{20,70}[.?!]”?) (?=[A-Z].{9,70}$)/;

/** Shows a role-play's question and choices right under the canvas, and then the reply to the learner's choice. */
export function RolePlayControls() {
  const tap = useTap();
  const player = useLessonPlayer();
  const { lesson, scene, role, settled } = useStore(player.state);
  const rolePlay = lesson?.scenes[scene]?.rolePlay;
  const decision = role ? rolePlay?.decisions[role.decision] : undefined;
  const isAsking = player.role?.isAsking === true;
  useRoleOnCanvas(rolePlay?.you, decision);
  const buttons = useRef<HTMLDivElement>(null);
  // The button that had the focus is gone after each step, so Tab would otherwise start over at the top of the page.
  useEffect(() => {
    if (!buttons.current?.contains(document.activeElement))
      buttons.current?.focus({ preventScroll: true });
  }, [role, settled]);
  if (!role || !rolePlay) return null;
  const chosen = role.choice === null ? undefined : decision?.choices[role.choice];
  const outcome = !decision
    ? "solved"
    : chosen && settled
      ? chosen.right
        ? "right"
        : "failed"
      : undefined;
  return (
    <div className={bar.under}>
      <div className={`${styles.prompt} ${verdict.tagged}`} data-outcome={outcome}>
        {outcome === "right" && <Check aria-hidden="true" />}
        {outcome === "failed" && <Lightbulb aria-hidden="true" />}
        <div role="status" aria-busy={!settled}>
          {!decision ? (
            <>
              Solved!
              <Win />
            </>
          ) : !chosen ? (
            settled && decision.ask.replace(SETUP, "$1\n")
          ) : settled ? (
            <Text html={chosen.reply} />
          ) : (
            `You chose: ${chosen.text}`
          )}
        </div>
      </div>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- The group has the focus after each step. */}
      <div
        ref={buttons}
        tabIndex={-1}
        role="group"
        aria-label="Choices"
        onKeyDown={({ key, target }) => {
          if (key === "Enter" && target === buttons.current) void player.next();
        }}
        className={`${bar.steps} ${styles.choices}`}
      >
        {!decision ? (
          <>
            <button type="button" className={bar.again} onClick={tap(() => player.startTurn())}>
              <RotateCcw aria-hidden="true" />
              Play again
            </button>
            <button type="button" className={bar.next} onClick={tap(() => player.next())}>
              Next
            </button>
          </>
        ) : isAsking && settled && player.role!.wantsTyping ? (
          <Blanks key={role.decision} choices={decision.choices} tried={role.tried.at(-1)!} />
        ) : isAsking && settled ? (
          decision.choices.map(({ text }, i) => (
            <button
              key={text}
              type="button"
              className={styles.choice}
              disabled={role.tried.at(-1)!.includes(i)}
              onClick={tap(() => player.role!.choose(i))}
            >
              <kbd aria-hidden="true">{i + 1}</kbd>
              {text}
            </button>
          ))
        ) : (
          <button
            type="button"
            className={settled ? bar.next : bar.back}
            onClick={tap(() => player.role!.next())}
          >
            {!settled ? "Skip ahead" : chosen?.right ? "Continue" : "Try again"}
          </button>
        )}
      </div>
    </div>
  );
}

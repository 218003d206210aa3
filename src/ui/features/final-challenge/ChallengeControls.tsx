import { ArrowRight, ChevronLeft, Lightbulb, Pencil, Play, RotateCcw } from "lucide-react";
import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import {
  formatScore,
  medalOf,
  openQuestions,
  type FinalChallenge,
} from "../../../worker/messages/plan.ts";
import { useLab } from "../../components/lab-context.ts";
import { useTap } from "../../components/use-tap.ts";
import {
  hasClearedRound,
  type ChallengePlayer,
  type ChallengeState,
} from "../../store/challenge-player.ts";
import bar from "../scenes/SceneCaption.module.css";
import { Text } from "../scenes/Text.tsx";
import { Timeline } from "../scenes/Timeline.tsx";
import { useLessonPlayer } from "../scenes/use-lesson-player.ts";
import styles from "./ChallengeControls.module.css";
import { Checks } from "./Checks.tsx";
import { Emblem } from "./Emblem.tsx";
import { Medal, MEDALS } from "./Medal.tsx";
import { isInPicture } from "./PlanEditor.tsx";
import { RoundStrip } from "./RoundStrip.tsx";

interface Props {
  readonly player: ChallengePlayer;
}

interface ControlsProps extends Props {
  /** Whether this is the foot of the pane, which lists the rounds and their checks itself. */
  readonly isInPane?: boolean;
}

/** The main button's icon and label in each phase. */
const ACTIONS = {
  planning: [Play, "Run my plan"],
  running: [null, "Skip ahead"],
  finished: [Pencil, "Edit plan"],
} as const;

/** Names the round on the stage and the controls that it adds, for a screen reader. */
function describeRound(
  { rounds, questions }: FinalChallenge,
  { round, phase }: ChallengeState,
): string {
  const added = questions.filter(({ firstRound }) => phase === "planning" && firstRound === round);
  const controls = added.map(({ label }) => `New control: ${label}`);
  return [`Round ${round + 1}: ${rounds[round]!.title}`, ...controls]
    .map((sentence) => (/[?!]”?$/.test(sentence) ? sentence : `${sentence}.`))
    .join(" ");
}

/** Scrolls to the picture or to the plan, which a phone can't show at the same time. */
function reveal(selector: string): void {
  document.querySelector(selector)?.scrollIntoView({ block: "nearest" });
}

/** Shows the plan's result and the button that runs it. Under the stage, it also shows the rounds and their checks. */
export function ChallengeControls({ player, isInPane = false }: ControlsProps) {
  const tap = useTap();
  const mainButton = useRef<HTMLButtonElement>(null);
  const replay = (): void => {
    // The replay button is about to disappear.
    mainButton.current!.focus();
    tap(() => player.run())();
    reveal("#stage");
  };
  const advance = (): void => {
    tap(() => player.next())();
    const needsEditor = phase === "finished" && !isCleared && !questions.every(isInPicture);
    reveal(needsEditor ? "[data-plan]" : "#stage");
  };
  const lessonPlayer = useLessonPlayer();
  const settled = useStore(lessonPlayer.state, (lesson) => lesson.settled);
  const state = useStore(player.state);
  const { round, unlocked, phase, results, attempts } = state;
  const questions = openQuestions(player.challenge, unlocked).map(([, question]) => question);
  const isCleared = hasClearedRound(state);
  const { watch, hints } = player.challenge.rounds[round]!;
  const score = phase === "finished" ? attempts.at(-1)!.score : null;
  const hint = phase === "finished" ? hints[results[round]?.hint ?? -1] : undefined;
  // While the learner plans, the time changes only with a timed move.
  const showsTime = !isInPane || phase !== "planning" || questions.some(({ isTimed }) => isTimed);
  const lastPhase = useRef(phase);
  // A keyboard shortcut can change the phase, which removes controls that may have the focus.
  useEffect(() => {
    if (lastPhase.current !== phase && document.activeElement === document.body)
      mainButton.current!.focus({ preventScroll: true });
    lastPhase.current = phase;
  }, [phase]);
  const outcome = score !== null || isCleared ? "solved" : hint && "failed";
  const [Icon, action] = isCleared ? [ArrowRight, "Next round"] : ACTIONS[phase];
  return (
    <div
      className={`${isInPane ? styles.foot : bar.under} ${styles.controls}`}
      data-challenge-controls
    >
      {!isInPane && <RoundStrip player={player} />}
      <div className={styles.report} data-outcome={outcome}>
        <div className={styles.message}>
          {hint && <Lightbulb aria-hidden="true" />}
          <div role="status" aria-busy={!settled}>
            {score !== null ? (
              <Award challenge={player.challenge} score={score} />
            ) : isCleared ? (
              <Cleared challenge={player.challenge} count={unlocked} />
            ) : hint ? (
              <Text html={hint.text} />
            ) : (
              <>
                <span className="hidden">{describeRound(player.challenge, state)} </span>
                <span className={isInPane ? "hidden" : undefined}>{watch}</span>
              </>
            )}
          </div>
        </div>
        {!isInPane && outcome !== "solved" && <Checks player={player} round={round} />}
      </div>
      {isInPane && phase === "planning" && <LastHint player={player} />}
      {showsTime && <RoundTimeline player={player} />}
      <div className={`${bar.steps} ${styles.buttons}`}>
        <button
          type="button"
          className={styles.back}
          aria-label="Back to summary"
          onClick={tap(() => lessonPlayer.restore())}
        >
          <ChevronLeft aria-hidden="true" />
          <span>Summary</span>
        </button>
        {phase === "finished" && (
          <button
            type="button"
            className={styles.replay}
            aria-label="Watch again"
            title="Watch again"
            onClick={replay}
          >
            <RotateCcw aria-hidden="true" />
          </button>
        )}
        <button
          type="button"
          className={phase === "running" || score !== null ? bar.again : bar.next}
          ref={mainButton}
          // The second half of a double click would skip the run that the first one started.
          onClick={(event) => event.detail < 2 && advance()}
        >
          {Icon && <Icon aria-hidden="true" />}
          {action}
        </button>
      </div>
    </div>
  );
}

/** Keeps the hint for the last plan in view while the learner works on the next one. */
function LastHint({ player }: Props) {
  const last = useStore(player.state, (state) => state.attempts.at(-1));
  const hint = last && player.challenge.rounds[last.passed]?.hints[last.hint ?? -1];
  if (!hint) return null;
  return (
    <div className={styles.lastHint}>
      <b>Your last plan failed round {last.passed + 1}.</b>
      <Text html={hint.text} />
    </div>
  );
}

/** Shows the round's time. A finished round can be replayed by dragging. */
function RoundTimeline({ player }: Props) {
  const lab = useLab();
  const { round, phase, results } = useStore(player.state);
  const shown = player.challenge.rounds[round]!;
  const seek = (time: number) => lab.playbackControls.seek(Math.min(time, results[round]!.stops));
  return (
    <div className={styles.timeline}>
      <Timeline
        from={shown.setting.opens}
        to={shown.ends}
        seek={phase === "finished" ? seek : null}
      />
    </div>
  );
}

/** Says why the plan passed the first `count` rounds. */
function Cleared({
  challenge,
  count,
}: {
  readonly challenge: FinalChallenge;
  readonly count: number;
}) {
  const { icon, takeaway } = challenge.rounds[count - 1]!;
  return (
    <div className={styles.cleared}>
      <Emblem name={icon} />
      <strong>Round {count} cleared!</strong>
      <Text html={takeaway} />
    </div>
  );
}

function Award({
  challenge,
  score,
}: {
  readonly challenge: FinalChallenge;
  readonly score: number;
}) {
  const { scoring } = challenge;
  const rank = medalOf(scoring, score);
  const target = [scoring.silver, scoring.gold][rank - 1];
  return (
    <div className={styles.award}>
      <Medal rank={rank} />
      <strong>{MEDALS[rank]}!</strong>
      <p>
        <b>
          {scoring.label}: {formatScore(scoring, score)}
        </b>
        {target === undefined
          ? "No plan here does better."
          : `Can you reach ${formatScore(scoring, target)} for ${MEDALS[rank + 1]!.toLowerCase()}?`}
      </p>
    </div>
  );
}

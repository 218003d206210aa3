import { Check, ChevronLeft, Circle, Lightbulb, Play, Trophy, X } from "lucide-react";
import { useStore } from "zustand";
import { formatScore, medalOf, type FinalChallenge } from "../../../worker/messages/plan.ts";
import { useLab, useRun } from "../../components/lab-context.ts";
import { useTap } from "../../components/use-tap.ts";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import { shortNumber, unitText } from "../overlays/Metrics.tsx";
import bar from "../scenes/SceneCaption.module.css";
import { Text } from "../scenes/Text.tsx";
import { Timeline } from "../scenes/Timeline.tsx";
import { useLessonPlayer } from "../scenes/use-lesson-player.ts";
import { Confetti } from "../wins/Confetti.tsx";
import styles from "./ChallengeControls.module.css";
import { Medal, MEDALS } from "./Medal.tsx";

interface Props {
  readonly player: ChallengePlayer;
}

/** Shows the final challenge's rounds, their checks, and the result under the stage, with the button that runs the plan. */
export function ChallengeControls({ player }: Props) {
  const tap = useTap();
  const lessonPlayer = useLessonPlayer();
  const settled = useStore(lessonPlayer.state, (state) => state.settled);
  const { round, phase, results, attempts } = useStore(player.state);
  const { watch, hints } = player.challenge.rounds[round]!;
  const score = phase === "finished" ? attempts.at(-1)!.score : null;
  const hint = phase === "finished" ? hints[results.at(-1)!.hint ?? -1] : undefined;
  const outcome = score !== null ? "solved" : hint && "failed";
  return (
    <div className={`${bar.under} ${styles.controls}`} data-rounds>
      <Rounds player={player} />
      <div className={styles.report} data-outcome={outcome}>
        <div className={styles.message}>
          {hint && <Lightbulb aria-hidden="true" />}
          <div role="status" aria-busy={!settled}>
            {score !== null ? (
              <Award challenge={player.challenge} score={score} />
            ) : hint ? (
              <Text html={hint.text} />
            ) : (
              watch
            )}
          </div>
        </div>
        {score === null && <Checks player={player} />}
      </div>
      <RoundTimeline player={player} />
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
        <button
          type="button"
          className={phase === "planning" ? bar.next : bar.again}
          onClick={tap(() => player.next())}
        >
          {phase !== "running" && <Play aria-hidden="true" />}
          {{ planning: "Run my plan", running: "Skip ahead", finished: "Watch again" }[phase]}
        </button>
      </div>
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

/** Shows which rounds the plan has passed. A click shows a round's beginning and its checks. */
function Rounds({ player }: Props) {
  const { round, results, played } = useStore(player.state);
  const hasPassedAll = played === player.challenge.rounds.length && results.at(-1)?.passed;
  return (
    <ol className={styles.rounds} aria-label="Rounds">
      {player.challenge.rounds.map(({ title }, i) => {
        const passed = i < played ? results[i]!.passed : undefined;
        return (
          <li key={title} data-passed={passed}>
            <button
              type="button"
              aria-current={i === round ? "step" : undefined}
              aria-label={`Round ${i + 1}: ${title}${spoken(passed)}`}
              onClick={() => void player.preview(i)}
            >
              <b>{passed === undefined ? i + 1 : passed ? <Check /> : <X />}</b>
              <span>{title}</span>
            </button>
          </li>
        );
      })}
      <li className={styles.prize} data-passed={hasPassedAll || undefined}>
        <Trophy aria-hidden="true" />
        <span className="hidden">Pass every round to win a medal.</span>
      </li>
    </ol>
  );
}

/** Lists the round's requirements. Each one is marked once playback reaches the moment that decides it. */
function Checks({ player }: Props) {
  const { round, results, played } = useStore(player.state);
  const result = results[round];
  const time = useRun((run) => run.time);
  const now = round < played ? result!.stops : time;
  return (
    <ul className={styles.checks} aria-label="To pass this round">
      {player.challenge.rounds[round]!.checks.map(({ text }, i) => {
        const outcome = result?.checks[i];
        const { passed, value, unit = "" } = outcome && outcome.at <= now ? outcome : UNDECIDED;
        const Icon = passed === undefined ? Circle : passed ? Check : X;
        return (
          <li key={text} data-passed={passed}>
            <Icon aria-hidden="true" />
            <span>
              {text}
              {value !== undefined && (
                <b> Yours: {value === null ? "none" : shortNumber(value) + unitText(unit)}</b>
              )}
              <span className="hidden">{spoken(passed)}</span>
            </span>
          </li>
        );
      })}
    </ul>
  );
}

const UNDECIDED = { passed: undefined, value: undefined, unit: undefined };

function spoken(passed: boolean | undefined): string {
  return passed === undefined ? "" : passed ? " (passed)" : " (failed)";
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
      <Confetti pieces={60 * rank} />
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

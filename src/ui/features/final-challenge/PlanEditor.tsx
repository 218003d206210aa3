import { useId } from "react";
import { useStore } from "zustand";
import {
  formatScore,
  openQuestions,
  optionsOf,
  type PlanQuestion,
} from "../../../worker/messages/plan.ts";
import { useWidth } from "../../components/use-measurement.ts";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import { Emblem } from "./Emblem.tsx";
import { NewTag } from "./NewTag.tsx";
import { OptionHelp } from "./OptionHelp.tsx";
import styles from "./Plan.module.css";
import { Schedule } from "./Schedule.tsx";
import { Track, type ControlProps } from "./Track.tsx";

/** A card is this many times as wide as a stop on a slider. */
const CARD_WIDTH = 1.4;

/** Shows the controls of the learner's plan: a schedule for its timed moves, and cards or a slider for each other question. */
export function PlanEditor({ player }: { readonly player: ChallengePlayer }) {
  const { rounds, scoring } = player.challenge;
  const { plan, phase, round, unlocked } = useStore(player.state);
  const questions = openQuestions(player.challenge, unlocked);
  const isScored = unlocked === rounds.length;
  const chosen = optionsOf(player.challenge, plan);
  const untimed = questions.filter(([, { isTimed }]) => !isTimed);
  const hasSchedule = untimed.length < questions.length;
  const columns = untimed.map(
    ([, { icon, options }]) =>
      `minmax(min-content, ${options.length * (icon === null ? CARD_WIDTH : 1)}fr)`,
  );
  const cost = chosen.reduce((sum, option) => sum + option.cost, 0);
  return (
    <div className={styles.plan} role="group" aria-label="Your plan" data-plan>
      <p className={styles.tab}>
        <b>Your plan</b>
        {/* A schedule has its own instruction. */}
        {!hasSchedule && questions.every(([, question]) => isInPicture(question)) && (
          <span data-hidden={phase !== "planning"}>Set it here or in the picture.</span>
        )}
        {isScored && scoring.type === "cost" && (
          <strong>
            {scoring.label}: {formatScore(scoring, cost)}
          </strong>
        )}
      </p>
      {hasSchedule && <Schedule player={player} />}
      <div className={styles.questions} style={{ gridTemplateColumns: columns.join(" ") }}>
        {untimed.map(([i, question]) => {
          const Control = question.icon === null ? Cards : Slider;
          return (
            <div key={question.label}>
              <p className={styles.label}>
                <b aria-hidden="true">
                  {question.label} <NewTag question={question} round={round} />
                </b>
                {isScored && question.options.some((option) => option.cost !== 0) && (
                  <span data-hidden={chosen[i]!.cost === 0}>
                    +{formatScore(scoring, chosen[i]!.cost)}
                  </span>
                )}
              </p>
              <Control
                question={question}
                chosen={plan[i]!}
                onChoose={(option) => void player.choose(i, option)}
              />
              <OptionHelp options={question.options} chosen={plan[i]!} />
            </div>
          );
        })}
      </div>
    </div>
  );
}

/** Returns whether the picture has a control for a question. */
export function isInPicture({ handle, options }: PlanQuestion): boolean {
  return handle !== null || options.some(({ subjects }) => subjects.length > 0);
}

function Cards({ question: { label, options }, chosen, onChoose }: ControlProps) {
  const group = useId();
  return (
    <fieldset className={styles.cards} aria-label={label}>
      {options.map((option, i) => (
        <label key={option.label} title={option.help || undefined}>
          <input type="radio" name={group} checked={i === chosen} onChange={() => onChoose(i)} />
          <Emblem name={option.icon} />
          {option.label}
        </label>
      ))}
    </fieldset>
  );
}

function Slider(props: ControlProps) {
  const [box, width] = useWidth();
  const { options } = props.question;
  const longest = Math.max(...options.map(({ label }) => label.length));
  // Each stop has room for its label and for a finger.
  const stopWidth = Math.max(2.75, 0.53 * longest);
  return (
    <div ref={box} style={{ minWidth: `${stopWidth * options.length}em` }}>
      <Track {...props} width={width} xOf={(i) => (width * (i + 0.5)) / options.length} />
    </div>
  );
}

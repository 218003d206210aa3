import { useStore } from "zustand";
import { formatScore, medalOf, optionsOf, reaches } from "../../../worker/messages/plan.ts";
import { Segmented } from "../../components/Segmented.tsx";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import { Text } from "../scenes/Text.tsx";
import { Solved, TurnHeading } from "../scenes/TurnText.tsx";
import styles from "./ChallengeCard.module.css";
import { Medal, MEDALS, useBestMedal } from "./Medal.tsx";
import { OptionHelp } from "./OptionHelp.tsx";
import { Schedule } from "./Schedule.tsx";

/** How many of the latest attempts are listed. */
const MAX_ATTEMPTS = 4;

interface Props {
  readonly player: ChallengePlayer;
}

/** Shows the final challenge's task, the plan's controls, the medals, and the plans that the learner has tried. */
export function ChallengeCard({ player }: Props) {
  const { task, briefing, questions, scoring, done } = player.challenge;
  const { plan, phase, attempts } = useStore(player.state);
  const score = phase === "finished" ? attempts.at(-1)!.score : null;
  const isGold = score !== null && reaches(scoring, score, scoring.gold);
  const chosen = optionsOf(player.challenge, plan);
  const untimed = [...questions.entries()].filter(([, { isTimed }]) => !isTimed);
  const cost = chosen.reduce((sum, option) => sum + option.cost, 0);
  return (
    <section className={styles.card} aria-label="Final challenge">
      <TurnHeading task={task} label="Final challenge" />
      {!isGold && (
        <div className={styles.briefing}>
          <Text html={briefing} />
        </div>
      )}
      <Solved html={isGold ? done : null} />
      <div className={styles.plan} role="group" aria-label="Your plan">
        {questions.some(({ isTimed }) => isTimed) && <Schedule player={player} />}
        {untimed.map(([i, { label, options }]) => (
          <div key={label}>
            <p className={styles.label}>
              <b aria-hidden="true">{label}</b>
              {chosen[i]!.cost !== 0 && (
                <span className={styles.cost}>Adds {formatScore(scoring, chosen[i]!.cost)}</span>
              )}
            </p>
            <Segmented
              wide
              name={label}
              choices={options.map((option, value) => ({
                value: String(value),
                label: option.label,
                title: option.help || undefined,
              }))}
              value={String(plan[i])}
              onChange={(value) => void player.choose(i, Number(value))}
            />
            <OptionHelp options={options} chosen={plan[i]!} />
          </div>
        ))}
        {scoring.type === "cost" && (
          <p className={styles.label}>
            <b>{scoring.label}</b>
            <b>{formatScore(scoring, cost)}</b>
          </p>
        )}
      </div>
      {!isGold && <Targets player={player} />}
      <Attempts player={player} />
    </section>
  );
}

/** Lists the medals' scores. They wait for the first medal, so that the learner has one goal at a time. */
function Targets({ player }: Props) {
  const { scoring } = player.challenge;
  const best = useBestMedal(player.lesson);
  if (best === 0)
    return (
      scoring.type !== "cost" && (
        <p className={styles.scored}>
          <b>Your score, once you pass:</b> {scoring.label}
        </p>
      )
    );
  const targets = [
    "Any score",
    `${formatScore(scoring, scoring.silver)} or better`,
    formatScore(scoring, scoring.gold),
  ];
  return (
    <>
      <h3 className={styles.heading}>Score: {scoring.label}</h3>
      <ol className={styles.targets} aria-label="Medals">
        {targets.map((target, i) => (
          <li key={target} data-won={i < best}>
            <Medal rank={i + 1} isWon={i < best} />
            <span>
              <b>{MEDALS[i + 1]}</b>
              <span className="hidden">{i < best && " (won)"}: </span>
              {target}
            </span>
          </li>
        ))}
      </ol>
    </>
  );
}

/** Lists the latest plans. A click goes back to one. */
function Attempts({ player }: Props) {
  const { challenge } = player;
  const { scoring, rounds } = challenge;
  const attempts = useStore(player.state, (state) => state.attempts);
  if (attempts.length === 0) return null;
  return (
    <>
      <h3 className={styles.heading}>Plans that you’ve tried</h3>
      <ol className={styles.attempts} aria-label="Plans that you’ve tried">
        {attempts
          .slice(-MAX_ATTEMPTS)
          .toReversed()
          .map(({ plan, passed, score }) => (
            <li key={plan.join()}>
              <button type="button" onClick={() => void player.preview(0, plan)}>
                <span>
                  {optionsOf(challenge, plan)
                    .map(({ label }) => label)
                    .join(" · ")}
                </span>
                {score === null ? (
                  <b data-failed>
                    {passed} of {rounds.length} rounds
                  </b>
                ) : (
                  <b>
                    {formatScore(scoring, score)}
                    <Medal rank={medalOf(scoring, score)} />
                  </b>
                )}
              </button>
            </li>
          ))}
      </ol>
    </>
  );
}

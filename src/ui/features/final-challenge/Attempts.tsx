import { useStore } from "zustand";
import { formatScore, medalOf, openQuestions } from "../../../worker/messages/plan.ts";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import styles from "./Attempts.module.css";
import card from "./ChallengeCard.module.css";
import { latestAttempts } from "./latest-attempts.ts";
import { Medal } from "./Medal.tsx";

const TITLE = "Plans that you’ve tried";

/** Compares the latest plans in a table, with a column for each plan. A click on a plan's result goes back to it. */
export function Attempts({ player }: { readonly player: ChallengePlayer }) {
  const { scoring } = player.challenge;
  const { attempts: tried, round, unlocked } = useStore(player.state);
  const attempts = latestAttempts(tried);
  if (attempts.length < 2) return null;
  return (
    <>
      <h3 className={card.heading}>{TITLE}</h3>
      <table className={styles.attempts} aria-label={TITLE}>
        <thead>
          <tr>
            {attempts.map(({ plan, passed, score }, i) => (
              <th key={plan.join()} scope="col">
                <button
                  type="button"
                  title="Go back to this plan"
                  onClick={() => void player.preview(round, plan)}
                >
                  <small>{i === attempts.length - 1 ? "Latest" : "Earlier"}</small>{" "}
                  {score === null && passed === unlocked ? (
                    <b>Cleared</b>
                  ) : score === null ? (
                    <b data-failed>Failed round&nbsp;{passed + 1}</b>
                  ) : (
                    <b>
                      <Medal rank={medalOf(scoring, score)} />
                      {formatScore(scoring, score)}
                    </b>
                  )}
                </button>
              </th>
            ))}
          </tr>
        </thead>
        {openQuestions(player.challenge, unlocked).map(([i, { label, options }]) => (
          <tbody key={label}>
            <tr>
              <th scope="rowgroup" colSpan={attempts.length}>
                {label}
              </th>
            </tr>
            <tr>
              {attempts.map(({ plan, changed }) => (
                <td key={plan.join()} data-changed={changed[i]}>
                  {options[plan[i]!]!.label}
                  {changed[i] && <span className="hidden"> (changed)</span>}
                </td>
              ))}
            </tr>
          </tbody>
        ))}
      </table>
      <p className={styles.key}>
        <mark>Highlights</mark> show what you changed from the plan before.
      </p>
    </>
  );
}

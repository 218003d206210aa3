import { goalsOf, type Challenge } from "../../../../sandbox/content/challenges/challenge.ts";
import { describeValue } from "../../../../sandbox/content/goals.ts";
import { costOf, isAutoscaled } from "../../../../sandbox/design/design.ts";
import styles from "./Challenges.module.css";
import { GoalMark, type GoalState } from "./GoalMark.tsx";
import type { Test } from "./use-test.ts";

const SPOKEN = { met: "Met: ", missed: "Missed: ", untested: "" };

/** Lists a challenge's goals with their worst results. Until the design is tested, the budget shows its present cost. */
export function Goals({ challenge, test }: { readonly challenge: Challenge; readonly test: Test }) {
  const { design, verdicts, isOutdated, replay } = test;
  const cost = `Your design costs $${costOf(design)} per hour${design.components.some(isAutoscaled) ? " before autoscaling" : ""}`;
  return (
    <ul aria-label="Goals" className={styles.goals}>
      {goalsOf(challenge).map((goal, i) => {
        const isBudget = goal.measure === "cost";
        const verdict = isBudget && isOutdated ? undefined : verdicts?.[i];
        const state: GoalState = verdict ? (verdict.isMet ? "met" : "missed") : "untested";
        return (
          <li key={goal.label} data-outdated={isOutdated}>
            <GoalMark state={state} />
            <div>
              <strong>
                <span className="hidden">{SPOKEN[state]}</span>
                {goal.label}
              </strong>
              <small>
                {verdict ? describeValue(verdict) : isBudget && cost}
                {verdict && !verdict.isMet && !isOutdated && !isBudget && (
                  <>
                    {" · "}
                    <button type="button" onClick={() => replay(verdict)}>
                      {verdict.at === null ? "watch this run" : "replay it"}
                    </button>
                  </>
                )}
              </small>
            </div>
          </li>
        );
      })}
    </ul>
  );
}

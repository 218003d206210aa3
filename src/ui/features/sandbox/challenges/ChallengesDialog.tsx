import { useStore } from "zustand";
import { CHALLENGES } from "../../../../sandbox/content/challenges.ts";
import { Dialog } from "../../../components/Dialog.tsx";
import { asWritten, NamesContext } from "../../../components/names-context.ts";
import { isSolved } from "../../../store/grading.ts";
import { progress } from "../../../store/progress.ts";
import { linkToSandbox } from "../../../store/routes.ts";
import styles from "./Challenges.module.css";
import { GoalMark } from "./GoalMark.tsx";
import { useChallenge } from "./use-challenge.ts";

/** Lists the challenges and marks the solved ones. */
export function ChallengesDialog({ onClose }: { readonly onClose: () => void }) {
  const done = useStore(progress.list);
  const open = useChallenge();
  const solved = CHALLENGES.filter((challenge) => isSolved(done, challenge));
  return (
    <NamesContext value={asWritten}>
      <Dialog title="Challenges" onClose={onClose}>
        <div className={styles.list}>
          <p>
            {`Each one starts with a design that fails. Fix it without going over budget. You’ve solved ${solved.length} of ${CHALLENGES.length}.`}
          </p>
          <ul>
            {CHALLENGES.map((challenge) => (
              <li key={challenge.id}>
                <a
                  href={linkToSandbox({ type: "challenge", id: challenge.id })}
                  aria-current={challenge === open}
                  onClick={onClose}
                >
                  <GoalMark state={solved.includes(challenge) ? "met" : "untested"} />
                  <span>
                    <strong>{challenge.title}</strong>
                    <small>{challenge.task}</small>
                  </span>
                  {solved.includes(challenge) && <small>Solved</small>}
                </a>
              </li>
            ))}
          </ul>
        </div>
      </Dialog>
    </NamesContext>
  );
}

import { useStore } from "zustand";
import { doneIn, progress } from "../../store/progress.ts";
import styles from "./Medal.module.css";

/** The medals' names, by the number that `medalOf` returns. */
export const MEDALS = ["None", "Bronze", "Silver", "Gold"] as const;

/** Returns the best medal that the learner has won in a lesson, from 0 (none) to 3 (gold). */
export function useBestMedal(lesson: string): number {
  return useStore(progress.list, (list) => doneIn(list, lesson, "medal")[0]?.stars ?? 0);
}

/** Draws a medal on a ribbon, as large as the text around it. One that hasn't been won is faded. */
export function Medal({ rank, isWon = true }: { readonly rank: number; readonly isWon?: boolean }) {
  return (
    <svg
      aria-hidden="true"
      viewBox="0 0 32 40"
      className={styles.medal}
      data-rank={rank}
      data-won={isWon}
    >
      <path className={styles.ribbon} d="M5 1h8l8 16-7 3zM27 1h-8l-8 16 7 3z" />
      <circle className={styles.disc} cx="16" cy="26" r="12.5" />
      <path
        className={styles.star}
        d="M16 18.5l2.3 4.7 5.2.8-3.8 3.6.9 5.2-4.6-2.4-4.6 2.4.9-5.2L8.5 24l5.2-.8z"
      />
    </svg>
  );
}

/** Helpers for a lesson's final challenge. */
import { expect, type Page } from "@playwright/test";
import { openQuestions } from "../../src/sdk/teaching/plan.ts";
import { readFinalChallengeFile } from "../../tools/vite/lessons.ts";

export const challengeFileOf = (lesson: string): string =>
  `src/lessons/${lesson}/final-challenge.md`;

export const option = (page: Page, question: string, name: string) =>
  page
    .getByRole("group", { name: question, exact: true })
    .getByRole("radio", { name, exact: true });

/** Picks an option for each question that is open once `unlocked` rounds are. There is a label for every question. */
export async function choose(
  page: Page,
  lesson: string,
  labels: readonly string[],
  unlocked = Infinity,
): Promise<void> {
  const challenge = readFinalChallengeFile(challengeFileOf(lesson));
  for (const [i, { label }] of openQuestions(challenge, unlocked))
    await option(page, label, labels[i]!).check();
}

/** Opens a lesson's final challenge with every round and question unlocked, and its first round on the stage. */
export async function openUnlocked(page: Page, lesson: string): Promise<void> {
  await page.goto(`./#/${lesson}?scene=final`);
  await page.getByRole("button", { name: "Unlock all rounds" }).click();
  const first = page.getByRole("button", { name: /^Round 1/ });
  await expect(first).not.toHaveAttribute("aria-current");
  await first.click();
  await expect(first).toHaveAttribute("aria-current");
}

/** The hint or the medal. It's under the stage or in the pane, depending on the window's size. */
export const verdictOf = (page: Page) =>
  page.locator("[data-challenge-controls]").getByRole("status");

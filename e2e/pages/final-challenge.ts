/** Helpers for a lesson's final challenge. */
import type { Page } from "@playwright/test";
import { readFinalChallengeFile } from "../../tools/vite/lessons.ts";

export const challengeFileOf = (lesson: string): string =>
  `src/lessons/${lesson}/final-challenge.md`;

export const option = (page: Page, question: string, name: string) =>
  page
    .getByRole("group", { name: question, exact: true })
    .getByRole("radio", { name, exact: true });

/** Picks an option for each question, by their labels. */
export async function choose(page: Page, lesson: string, labels: readonly string[]): Promise<void> {
  const { questions } = readFinalChallengeFile(challengeFileOf(lesson));
  for (const [i, { label }] of questions.entries()) await option(page, label, labels[i]!).check();
}

/** The hint or the medal. It's under the stage or in the pane, depending on the window's size. */
export const verdictOf = (page: Page) =>
  page.locator("[data-challenge-controls]").getByRole("status");

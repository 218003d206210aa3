/** Helpers for a lesson's final challenge. */
import { expect, type Page } from "@playwright/test";
import { readFinalChallengeFile } from "../../tools/vite/lessons.ts";

export const challengeFileOf = (lesson: string): string =>
  `src/lessons/${lesson}/final-challenge.md`;

export const option = (page: Page, question: string, name: string) =>
  page
    .getByRole("group", { name: question, exact: true })
    .getByRole("radio", { name, exact: true });

/** The menu that a laptop shows for a question that has a control in the picture. */
export const menu = (page: Page, question: string) =>
  page.getByRole("combobox", { name: question, exact: true });

const ATTEMPT = { timeout: 3_000 };

/** Picks an option for each question, by their labels. */
export async function choose(page: Page, lesson: string, labels: readonly string[]): Promise<void> {
  const { questions } = readFinalChallengeFile(challengeFileOf(lesson));
  for (const [i, { label, options }] of questions.entries()) {
    const radio = option(page, label, labels[i]!);
    const value = String(options.findIndex((one) => one.label === labels[i]));
    // After a resize, the question can still change from a menu to radio buttons, or back.
    await expect(async () => {
      if (await radio.count()) await radio.check(ATTEMPT);
      else await menu(page, label).selectOption({ value }, ATTEMPT);
    }).toPass({ timeout: 10 * ATTEMPT.timeout });
  }
}

/** The hint or the medal. It's under the stage or in the pane, depending on the window's size. */
export const verdictOf = (page: Page) =>
  page.locator("[data-challenge-controls]").getByRole("status");

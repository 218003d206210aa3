import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import type { FinalChallenge } from "../../src/sdk/teaching/final-challenge.ts";
import {
  MIN_WINDOW_WIDTH,
  minWindowHeight,
} from "../../src/ui/features/final-challenge/plan-placement.ts";
import { readFinalChallengeFile } from "../../tools/vite/lessons.ts";
import { centerOf, dragWithMouse } from "../pages/drag.ts";
import { challengeFileOf, choose, verdictOf } from "../pages/final-challenge.ts";
import { expectLegibleCloseUps, SCREENS } from "../pages/legibility.ts";
import type { Reader } from "../pages/reader.ts";

/** Returns a small laptop's window that has the plan under the stage. */
function smallLaptopFor(challenge: FinalChallenge) {
  return { width: MIN_WINDOW_WIDTH, height: Math.max(820, minWindowHeight(challenge)) };
}

const planOn = (page: Page) => page.getByRole("group", { name: "Your plan" });
/** Finds a question's handle or clickable parts in the picture. */
const controlsFor = (page: Page, question: string) =>
  page.locator("#stage").locator(`[aria-label^="${question}, "], [aria-label^="${question}: "]`);
const settle = (page: Page) => expect(verdictOf(page)).toHaveAttribute("aria-busy", "false");

async function expectPlanToFit(page: Page): Promise<void> {
  const overflow = () => planOn(page).evaluate((plan) => plan.scrollWidth - plan.clientWidth);
  await expect.poll(overflow, "the plan's overflow").toBeLessThanOrEqual(4);
}

/** Checks that every round draws the picture's controls, and changes the plan with each of them. */
async function planInPicture(page: Page, { questions, rounds }: FinalChallenge): Promise<void> {
  const controls = questions.flatMap(({ label, handle, options }) => {
    const parts = controlsFor(page, label);
    const isDrawn = handle !== null || options.some(({ subjects }) => subjects.length > 0);
    return isDrawn ? { label, handle, parts } : [];
  });
  for (const [i, { title }] of rounds.entries()) {
    await page.getByRole("list", { name: "Rounds" }).getByRole("button").nth(i).click();
    await settle(page);
    for (const { label, parts } of controls)
      await expect(parts.first(), `“${label}” in “${title}”`).toBeVisible();
    await expectLegibleCloseUps(page, `while planning “${title}”`);
  }
  // Choosing from the plan can scroll the top of the picture out of the mouse's reach.
  await page.locator("#stage").evaluate((stage) => stage.scrollIntoView({ block: "nearest" }));
  for (const { label, handle, parts } of controls) {
    const chosen = async () => {
      await settle(page);
      const radios = planOn(page).getByRole("group", { name: label, exact: true }).locator("input");
      return radios.evaluateAll((all) => all.findIndex((radio) => radio.matches(":checked")));
    };
    const seen = new Set<number>();
    if (handle) {
      const ends = [];
      for (const key of ["End", "Home"]) {
        await parts.first().press(key);
        await settle(page);
        await expectLegibleCloseUps(page, `“${label}” after ${key}`);
        ends.push(await centerOf(parts.locator("circle").first()));
      }
      seen.add(await chosen());
      await dragWithMouse(page, ends[1]!, ends[0]!);
      await page.mouse.up();
      // Wait for the drag's effect, which can lag on a busy machine.
      await expect.poll(chosen, `“${label}” after a drag`).not.toBe([...seen][0]);
      seen.add(await chosen());
    } else
      for (const part of [parts.first(), parts.last()]) {
        seen.add(await chosen());
        await part.locator("> [data-quiet]").click();
        seen.add(await chosen());
        await expectLegibleCloseUps(page, `“${label}” after a click`);
      }
    expect.soft(seen.size, `the options of “${label}” that were reached`).toBeGreaterThan(1);
  }
}

async function runPlan(reader: Reader): Promise<void> {
  await reader.button("Run my plan").click();
  await expect(reader.button("Watch again")).toBeVisible();
}

/** Clears every round but the last with these plans, and checks that a locked question has no control anywhere. */
async function clearRounds(reader: Reader, lesson: string, plans: readonly string[]) {
  const { page } = reader;
  const { questions } = readFinalChallengeFile(challengeFileOf(lesson));
  for (const [round, plan] of plans.entries()) {
    await settle(page);
    for (const { label } of questions.filter(({ firstRound }) => firstRound > round)) {
      await expect(planOn(page).getByRole("group", { name: label, exact: true })).toHaveCount(0);
      await expect(controlsFor(page, label)).toHaveCount(0);
    }
    await expectPlanToFit(page);
    await choose(page, lesson, plan.split(" | "), round + 1);
    await runPlan(reader);
    await expect(verdictOf(page)).toContainText(`Round ${round + 1} cleared!`);
    await expectLegibleCloseUps(page, `after clearing round ${round + 1}`);
    await reader.button("Next round").click();
  }
}

/**
 * Runs the initial plan on a laptop, where it must fail, and then unlocks each round. The best plan runs on a phone, where
 * it must win gold.
 */
export async function checkFinalChallenge(reader: Reader, lesson: string): Promise<void> {
  const { page } = reader;
  const challenge = readFinalChallengeFile(challengeFileOf(lesson));
  const golden = readFileSync(`src/lessons/${lesson}/golden/plans.golden.txt`, "utf8");
  await page.setViewportSize(SCREENS.laptop);
  await reader.goTo(lesson, "final");
  await runPlan(reader);
  await expect(page.locator("[data-outcome=failed]")).toBeVisible();
  await expectLegibleCloseUps(page, "failed, on a laptop");
  await reader.button("Edit plan").click();
  await page.setViewportSize(smallLaptopFor(challenge));
  const clearing = golden.matchAll(/^Cleared “.+\n +(.+)$/gm).map(([, plan]) => plan!);
  await clearRounds(reader, lesson, clearing.toArray());
  await expectPlanToFit(page);

  const [, plan, score] = /^ +(.+): (.+) \(gold\)$/.exec(golden.split("\n")[3]!)!;
  await page.setViewportSize(SCREENS.phone);
  await choose(page, lesson, plan!.split(" | "));
  await expectPlanToFit(page);
  await planInPicture(page, challenge);
  await choose(page, lesson, plan!.split(" | "));
  await runPlan(reader);
  await expect(reader.caption).toContainText("Gold!");
  await expect(reader.caption).toContainText(score!);
  await expectLegibleCloseUps(page, "gold, on a phone");
}

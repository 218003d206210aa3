import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { choose } from "../pages/final-challenge.ts";
import { expectLegibleCloseUps, SCREENS } from "../pages/legibility.ts";
import type { Reader } from "../pages/reader.ts";

async function runPlan(reader: Reader): Promise<void> {
  await reader.button("Run my plan").click();
  await expect(reader.button("Watch again")).toBeVisible();
}

/** Runs the initial plan on a laptop, where it must fail, and the best plan on a phone, where it must win gold. */
export async function checkFinalChallenge(reader: Reader, lesson: string): Promise<void> {
  const { page } = reader;
  await page.setViewportSize(SCREENS.laptop);
  await reader.goTo(lesson, "final");
  await runPlan(reader);
  await expect(page.locator("[data-outcome=failed]")).toBeVisible();
  await expectLegibleCloseUps(page, "failed, on a laptop");

  // The best plan is on the fourth line, followed by its score.
  const golden = readFileSync(`src/lessons/${lesson}/golden/plans.golden.txt`, "utf8");
  const [, plan, score] = /^ +(.+): (.+) \(gold\)$/.exec(golden.split("\n")[3]!)!;
  await page.setViewportSize(SCREENS.phone);
  await choose(page, lesson, plan!.split(" | "));
  await runPlan(reader);
  await expect(reader.caption).toContainText("Gold!");
  await expect(reader.caption).toContainText(score!);
  await expectLegibleCloseUps(page, "gold, on a phone");
}

/** Assertions about what every lab must show when it first opens, on a laptop and on a phone. */
import { expect } from "@playwright/test";
import { measureFirstScreen } from "./first-screen.ts";
import type { Lab } from "./lab.ts";

const MAX_CONTROLS = 16;
const MIN_CANVAS_SHARE = 0.6;

/**
 * Checks that the lab looks uncluttered on a laptop (1440 × 900): few controls, a large canvas, and no covered nodes.
 */
export async function expectQuietFirstScreen(lab: Lab): Promise<void> {
  for (const name of ["This system", "Right now", "Try this"])
    await expect(lab.page.getByRole("region", { name })).toBeInViewport();
  const { controls, canvasShare, coveredNodes } = await measureFirstScreen(lab.page);
  expect(controls.length, controls.join(" | ")).toBeLessThanOrEqual(MAX_CONTROLS);
  expect(controls).toContain("Netsplit home");
  expect(canvasShare).toBeGreaterThanOrEqual(MIN_CANVAS_SHARE);
  expect(coveredNodes).toEqual([]);
}

/** Checks that the lab's essential controls and its nodes are visible on a phone (360 × 640). */
export async function expectPhoneFirstScreen(lab: Lab): Promise<void> {
  const { page } = lab;
  await page.setViewportSize({ width: 360, height: 640 });
  await expect(page.getByRole("button", { name: "Present" })).toHaveCount(0);
  const essentials = [
    lab.canvas,
    page.locator("[data-main-setting]"),
    page.locator("[data-gesture-hint]"),
    lab.metrics.locator("dd").first(),
    lab.button(/^Undo/),
    lab.button("More tools"),
    page.getByRole("group", { name: "Explanation level" }),
  ];
  for (const part of essentials) await expect(part).toBeInViewport({ ratio: 0.99 });
  await expect.poll(async () => (await measureFirstScreen(page)).coveredNodes).toEqual([]);
}

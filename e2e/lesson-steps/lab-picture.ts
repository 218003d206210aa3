import { expect } from "@playwright/test";
import type { Lab } from "../pages/lab.ts";
import { expectLegibleCloseUps, SCREENS } from "../pages/legibility.ts";

/** The moments at which a picture is measured, in simulated seconds. A node crashes at 4 s. */
const MOMENTS = [3.37, 9.4, 20];

/** Opens the lab's picture, crashes a node in it, and checks that the picture shows the crash and stays legible. */
export async function checkLabPicture(lab: Lab, lesson: string): Promise<void> {
  const { page, picture } = lab;
  await page.setViewportSize(SCREENS.laptop);
  await lab.openPicture(lesson);
  await lab.goTo(4);
  const target = picture.getByRole("button", { name: /^Crash / }).first();
  const id = (await target.getAttribute("data-subject"))!.replace("node ", "");
  const withoutLabels = async () =>
    (await picture.innerHTML()).replaceAll(/aria-label="[^"]*"|<title>.*?<\/title>/g, "");
  const before = await withoutLabels();
  await target.press("Enter");
  await expect.poll(() => lab.statusOf(id)).toBe("crashed");
  await expect.poll(withoutLabels).not.toBe(before);
  for (const screen of ["laptop", "phone"] as const) {
    await page.setViewportSize(SCREENS[screen]);
    // The page changes its layout after the window has changed.
    await expect(lab.button("Present")).toHaveCount(screen === "laptop" ? 1 : 0);
    for (const seconds of MOMENTS) {
      await lab.goTo(seconds);
      await expect(picture).toHaveCount(1);
      await expectLegibleCloseUps(page, `on a ${screen} at ${seconds} s`);
    }
  }
  await expect(picture.locator(`[data-subject="node ${id}"]`).first()).toHaveAccessibleName(
    /^Restart /,
  );
}

import { expect, test } from "@playwright/test";
import { Lab } from "./pages/lab.ts";

test("links can be stalled with the cut tool, the menu, or the list, and their messages arrive after the heal", async ({
  page,
}) => {
  test.slow();
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.goTo(9.3);
  const link = (name: string) => page.getByRole("button", { name: new RegExp(`^Link ${name}`) });

  await page.keyboard.press("x");
  await page.getByRole("switch", { name: "TCP mode (delay instead of drop)" }).click();
  const { x, y } = await lab.centerOf(link("C to D"));
  await page.mouse.click(x, y);
  await expect(link("C to D")).toHaveAccessibleName(/stalled/);

  await link("A to C").focus();
  await page.keyboard.press("Shift+F10");
  await page.getByRole("menuitem", { name: /Stall A → C/ }).press("Enter");
  await expect(link("A to C")).toHaveAccessibleName(/stalled from A to C only/);

  await lab.goTo(10.9);
  const [oldest] = (await lab.messages()).toSorted((a, b) => a - b);
  await page.keyboard.press("h");
  await lab.goTo(11.5);
  expect(await lab.messages()).toContain(oldest);
  await lab.goTo(13.5);
  expect(await lab.messages()).not.toContain(oldest);

  await page.keyboard.press("p");
  await page.getByRole("button", { name: "Split brain" }).click();
  await expect.poll(async () => lab.script()).toMatch(/at 13.5s +stall n\d.* \| /);
  expect(lab.consoleErrors).toEqual([]);
});

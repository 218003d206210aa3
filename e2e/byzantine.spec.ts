/** Tests forging messages: in an exercise with a keyboard and a touch screen, and in the lab with a mouse. */
import { expect, test } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { Reader } from "./pages/reader.ts";
import { visit } from "./pages/visit.ts";

test.use({ hasTouch: true });

test("the learner forges two traitors' messages in an exercise, and the lab shows which messages are forged", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  const choice = (name: string) => page.getByRole("combobox", { name });
  const send = page.getByRole("button", { name: "Apply" });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/byzantine-generals?scene=4.2");
  await reader.button("Your turn").click();
  await choice("Commander tells Beth").press("ArrowDown");
  await choice("Commander tells Beth").press("ArrowDown");
  await expect(choice("Commander tells Beth")).toHaveValue("retreat");
  await choice("Byzantine node").selectOption("g3");
  await choice("Carl tells Beth").selectOption("retreat");
  await send.tap();
  await expect(send).toBeDisabled();
  await lab.goTo(4);
  await expect(reader.caption).toHaveText("Solved!");

  await visit(page, "#/byzantine-generals/lab");
  await page.evaluate(() => window.netsplit.do("lie g1>g2 report nothing"));
  await lab.inspect(lab.node("g1"));
  await expect(choice("Adam tells Beth")).toHaveValue("nothing");
  await choice("Adam tells Beth").selectOption("truth");
  await send.click();
  await expect(send).toBeDisabled();
  await expect(choice("Adam tells Beth")).toHaveValue("truth");
  expect(lab.consoleErrors).toEqual([]);
});

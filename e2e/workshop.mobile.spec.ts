import { expect, test } from "@playwright/test";
import { ECHO, Workshop } from "./pages/workshop.ts";

test("a phone reads the task, sees the failure, and fixes the code", async ({ page }) => {
  const workshop = new Workshop(page);
  const show = (name: string) => page.getByRole("radio", { name }).check({ force: true });
  await workshop.visit("echo");
  await expect(workshop.region("Task")).toBeVisible();
  await show("Code");
  await workshop.button("Run the tests").tap();
  await expect(workshop.failure).toBeInViewport({ ratio: 1 });
  await expect(workshop.node("n0")).toBeInViewport();
  await show("Code");
  await workshop.write(ECHO);
  await workshop.button("Run the tests").tap();
  await expect(page.getByRole("link", { name: /^Next challenge/ })).toBeInViewport({ ratio: 1 });

  await workshop.visit("reliable-broadcast");
  await expect(workshop.region("Task")).toContainText("cable");
  await show("Code");
  await workshop.button("Run the tests").tap();
  await expect(workshop.failure).toContainText("the link was cut", { timeout: 60_000 });
  await workshop.moment("Wrong answer").tap();
  await expect(workshop.failure).toContainText("still missing");
  await expect(workshop.region("Failing run")).toBeInViewport({ ratio: 1 });
  await expect(workshop.button("Play")).toBeInViewport({ ratio: 1 });
  expect(workshop.consoleErrors).toEqual([]);
});

/** The Sandbox's example designs, and the ways to reach them from lessons and the interview path. */
import { expect, test, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { axeViolations } from "./pages/scan.ts";
import { visit } from "./pages/visit.ts";

const card = (page: Page) => page.getByRole("region", { name: "Example", exact: true });
const button = (page: Page, name: string) => card(page).getByRole("button", { name });

async function expectExample(page: Page, title: string): Promise<void> {
  await expect(card(page).getByRole("heading", { level: 2 })).toHaveText(title);
}

/** Plays the open run to six seconds, and checks that the registry is down and what the error rate is. */
async function expectErrorsWithoutRegistry(lab: Lab, errors: RegExp): Promise<void> {
  await expect(card(lab.page)).toHaveAttribute("aria-busy", "false");
  await lab.page.evaluate(async () => {
    window.netsplit.pause();
    await window.netsplit.seek(6e6);
  });
  expect((await lab.state()).nodes.find(({ id }) => id === "reg")?.status).toBe("crashed");
  await expect(
    lab.page
      .locator("dl > div", { hasText: /errors/i })
      .locator("dd")
      .first(),
  ).toHaveText(errors);
}

test("an example from the gallery breaks as its experiment says, and the fix works", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.goto("./#/sandbox");
  await page.getByRole("button", { name: "Examples" }).click();
  const gallery = page.getByRole("dialog", { name: "Examples" });
  await expect(gallery.getByRole("link", { name: /^Load-balanced web app/ })).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
  await gallery.getByRole("link", { name: /^Service discovery/ }).click();
  await expect(gallery).toBeHidden();
  await expectExample(page, "Service discovery");

  await button(page, "Crash the registry").click();
  await expect(card(page)).toContainText("every request fails");
  await expectErrorsWithoutRegistry(lab, /^100%/);
  expect(await axeViolations(page)).toEqual([]);

  await button(page, "Replay with a fix").press("Enter");
  await expect(card(page)).toContainText("The fix:");
  await expect(button(page, "Replay without the fix")).toBeFocused();
  await expectErrorsWithoutRegistry(lab, /^0%/);

  await test.step("the fix isn't saved over the example, but the progress is saved", async () => {
    await page.reload();
    await expect(button(page, "Crash the registry")).toContainText("tried");
    await expect(card(page)).not.toContainText("You’ve changed");
  });
  expect(lab.consoleErrors).toEqual([]);
});

test("an experiment leaves the user's changes to an example alone", async ({ page }) => {
  await page.goto("./#/sandbox?example=web-app");
  await expectExample(page, "Load-balanced web app");
  await page.evaluate(() => window.netsplit.do("set api.threads 9"));
  await expect(card(page)).toContainText("You’ve changed this example.");
  await button(page, "Crash a server").click();
  await expect(button(page, "Crash a server")).toContainText("tried");
  await expect(card(page)).not.toContainText("You’ve changed");
  await page.evaluate(() => window.netsplit.do("crash db.1"));
  await expect(card(page)).toContainText("You’ve changed this run");
  await page.reload();
  await button(page, "Restore the original").click();
  await expect(card(page)).not.toContainText("You’ve changed");
});

test("a lesson and its lab open the lesson's design in the Sandbox", async ({ page }) => {
  await page.goto("./#/cap?scene=end");
  await page.getByRole("link", { name: "Open in the Sandbox" }).click();
  await expectExample(page, "One store in two regions");
  await expect(button(page, "Partition the regions")).toContainText("The CAP theorem");

  await visit(page, "#/caching/lab");
  await page.getByRole("link", { name: "Open in the Sandbox" }).click();
  await expectExample(page, "Product catalog with a cache");
  await button(page, "Crash the cache").click();
  // A countdown appears above the link once the run is open.
  await expect(card(page)).toHaveAttribute("aria-busy", "false");
  await new Lab(page).pause();
  await card(page).getByRole("link", { name: "Lesson: Caching" }).click();
  await expect(page).toHaveTitle(/^Caching/);
});

for (const request of ["record", "open"])
  for (const [hash, title] of [
    ["#/caching", /^Caching/],
    ["#/glossary", /^Glossary/],
  ] as const)
    test(`a user who leaves for ${hash} during an experiment's “${request}” request stays there`, async ({
      page,
    }) => {
      const lab = new Lab(page);
      await page.emulateMedia({ reducedMotion: "reduce" });
      await page.goto("./#/caching/lab");
      await page.getByRole("link", { name: "Open in the Sandbox" }).click();
      await expectExample(page, "Product catalog with a cache");
      await button(page, "Crash the cache").evaluate(
        async (experiment: HTMLElement, [type, address]) => {
          await window.netsplit.ready;
          const post = Reflect.get(Worker.prototype, "postMessage");
          // The page navigates as it sends the request, and the test continues after the reply.
          await new Promise((resolve) => {
            Worker.prototype.postMessage = function (message: { type: string; request: number }) {
              post.call(this, message);
              if (message.type !== type) return;
              Worker.prototype.postMessage = post;
              this.addEventListener(
                "message",
                ({ data }) => data.request === message.request && setTimeout(resolve),
              );
              location.hash = address;
            };
            experiment.click();
          });
          await window.netsplit.ready;
        },
        [request, hash] as const,
      );
      expect(page.url()).not.toContain("sandbox");
      await expect(page).toHaveTitle(title);
      expect(lab.consoleErrors).toEqual([]);
    });

test("the interview path leads from a lesson to an example, a challenge, and the next lesson", async ({
  page,
}) => {
  const path = page.locator('[data-path="interview"]');
  const openPath = async () => {
    await page.goto("./#/");
    await page.getByRole("button", { name: "prepare for an interview" }).click();
  };
  await openPath();
  await expect(path.getByRole("link", { name: /^Start/ })).toHaveAttribute(
    "href",
    "#/client-server",
  );
  await path.locator('ol [href="#/exactly-once"]').click();
  await expect(page).toHaveTitle(/^Exactly-once/);
  await visit(page, "#/exactly-once?scene=end");
  await page.getByRole("link", { name: "Next example: Checkout with a payment provider" }).click();
  for (const name of ["Lose some of the provider’s replies", "Make customers retry, too"]) {
    await button(page, name).click();
    await expect(button(page, name)).toContainText("tried");
  }
  await page.getByRole("link", { name: "Next challenge: Payments" }).click();
  await page.getByRole("link", { name: "Next lesson: Message queues" }).click();
  await expect(page).toHaveTitle(/^Message queues/);

  await openPath();
  await expect(path.locator("ul li", { hasText: "Example: Checkout" })).toContainText(
    "Tried 2 of 2 experiments",
  );
});

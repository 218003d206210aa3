import { expect, test, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { Reader } from "./pages/reader.ts";
import { axeViolations } from "./pages/scan.ts";

async function present(page: Page): Promise<void> {
  await page.keyboard.press("f");
  await expect(page.getByRole("button", { name: "Show the tools" })).toBeVisible();
}

test("B blanks the screen and pauses the run, and any key restores both without doing anything else", async ({
  page,
}) => {
  const lab = new Lab(page);
  await lab.open("cap");
  await present(page);
  await lab.play();
  const black = page.getByText("The screen is blank");
  await page.keyboard.press("b");
  await expect(black).toBeAttached();
  await expect.poll(async () => (await lab.state()).playing).toBe(false);
  await page.keyboard.press("PageDown");
  await expect(black).not.toBeAttached();
  await expect.poll(async () => (await lab.state()).playing).toBe(true);
  await lab.pause();
  const { hash } = await lab.state();
  await page.keyboard.press("b");
  await page.keyboard.press("f");
  await expect(black).not.toBeAttached();
  await expect(page.getByRole("banner")).toHaveCount(0);
  await page.keyboard.press("b");
  await page.mouse.click(300, 300);
  await expect(black).not.toBeAttached();
  expect((await lab.state()).hash).toBe(hash);
});

test("the tools appear at the screen edge or with Shift T, work, and hide automatically", async ({
  page,
}) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.goTo(5);
  await present(page);
  const tools = page.getByRole("region", { name: "Presenter tools" });
  await expect(tools).toHaveCount(0);
  await page.keyboard.press("Shift+T");
  await expect(tools).toBeVisible();
  await page.keyboard.press("Shift+T");
  await expect(tools).toHaveCount(0);
  await page.mouse.move(500, 400);
  await page.mouse.move(500, 3);
  await expect(tools).toBeVisible();
  const bar = (await tools.boundingBox())!;
  expect((await page.locator("#stage").boundingBox())!.y).toBeGreaterThanOrEqual(bar.height);
  await lab.node("n5").click();
  await expect
    .poll(async () => (await lab.state()).nodes.find(({ id }) => id === "n5")!.status)
    .toBe("crashed");
  await expect(tools).toHaveCount(0, { timeout: 20_000 });
});

test("the Faults and Settings flyouts open inside the window", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const lab = new Lab(page);
  await lab.open("cap");
  await present(page);
  await page.keyboard.press("Shift+T");
  for (const [button, name] of [
    ["Inject faults", "Faults"],
    ["Settings", "Settings"],
  ] as const) {
    await lab.button(button).click();
    await expect(page.getByRole("group", { name, exact: true })).toBeInViewport({ ratio: 1 });
  }
});

test("the spotlight follows the pointer, or the node that has keyboard focus", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  await present(page);
  const spotlight = page.locator("[data-spotlight]");
  const position = async () =>
    await spotlight.evaluate((shade) => [
      shade.style.getPropertyValue("--x"),
      shade.style.getPropertyValue("--y"),
    ]);
  // The pointer is tracked once the spotlight's code has arrived.
  for (const count of [1, 0]) {
    await page.keyboard.press("Shift+L");
    await expect(spotlight).toHaveCount(count);
  }
  await page.mouse.move(400, 300);
  await page.keyboard.press("Shift+L");
  await expect(spotlight).toBeAttached();
  expect(await position()).toEqual(["400px", "300px"]);
  await page.mouse.move(640, 350);
  expect(await position()).toEqual(["640px", "350px"]);
  await lab.node("n3").focus();
  const box = (await lab.node("n3").boundingBox())!;
  const [x] = await position();
  expect(Number.parseFloat(x!)).toBeCloseTo(box.x + box.width / 2, 0);
  await page.keyboard.press("Shift+L");
  await expect(spotlight).toHaveCount(0);
});

test("a key works as soon as the presentation appears", async ({ page }) => {
  await new Lab(page).open("cap");
  // The observer presses the key before the browser paints, which is the earliest that a user could.
  await page.evaluate(() => {
    const observer = new MutationObserver(() => {
      if (!document.querySelector("[aria-label='Show the tools']")) return;
      observer.disconnect();
      const press = { key: "R", shiftKey: true, bubbles: true };
      document.body.dispatchEvent(new KeyboardEvent("keydown", press));
    });
    observer.observe(document.body, { childList: true, subtree: true });
  });
  await present(page);
  await expect(page.getByRole("button", { name: "Close the explanation" })).toBeVisible();
});

test("Shift R shows the explanation, and Escape closes one layer at a time", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  await present(page);
  const explanation = page.getByRole("complementary", { name: "Explanation" });
  await page.keyboard.press("Shift+R");
  await expect(explanation.getByRole("heading").first()).toBeVisible();
  await page.keyboard.press("Shift+T");
  await page.keyboard.press("Shift+L");
  await page.keyboard.press("Escape");
  await expect(explanation).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("region", { name: "Presenter tools" })).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-spotlight]")).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("banner")).toHaveCount(0);
  await page.keyboard.press("f");
  await expect(page.getByRole("banner")).toBeVisible();
});

for (const [width, height] of [
  [1024, 768],
  [3840, 2160],
] as const) {
  test(`at ${width} × ${height}, everything fits on the screen and the text scales with it`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const lab = new Lab(page);
    await lab.open("cap");
    await lab.goTo(6);
    await present(page);
    const parts = [
      page.locator("#stage"),
      lab.caption,
      page.getByRole("region", { name: "Playback controls" }),
    ];
    const [stage, caption, playbackBar] = await Promise.all(
      parts.map(async (part) => (await part.boundingBox())!),
    );
    expect(stage!.height).toBeGreaterThan(height * 0.5);
    expect(caption!.y).toBeGreaterThanOrEqual(stage!.y + stage!.height - 1);
    expect(playbackBar!.y).toBeGreaterThanOrEqual(caption!.y + caption!.height - 1);
    expect(playbackBar!.y + playbackBar!.height).toBeLessThanOrEqual(height + 1);
    const letters = await lab.caption
      .getByRole("button")
      .first()
      .evaluate((time) => time.getBoundingClientRect().height);
    expect(letters).toBeGreaterThan(height * 0.022);
    const scrolls = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(scrolls).toBeLessThanOrEqual(width);
  });
}

test("the presentation has no accessibility violations", async ({ page }) => {
  test.slow();
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.goTo(6);
  await present(page);
  await page.keyboard.press("Shift+R");
  await page.keyboard.press("Shift+T");
  await expect(page.getByRole("region", { name: "Presenter tools" })).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
});

test("at 200% zoom, no control is hidden or covered", async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 450 });
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.goTo(6);
  await lab.moreTools();
  const names = await page
    .locator("header, main, nav")
    .getByRole("button")
    .evaluateAll((buttons) =>
      buttons
        .filter((button) => button.checkVisibility() && !button.closest("[data-node], [data-link]"))
        .filter((button) => !button.closest("#stage"))
        .map((button) => {
          button.scrollIntoView({ block: "nearest" });
          const { x, y, width, height } = button.getBoundingClientRect();
          const top = document.elementFromPoint(x + width / 2, y + height / 2);
          const free = top === button || button.contains(top);
          return { name: button.getAttribute("aria-label") ?? button.textContent, free };
        }),
    );
  expect(names.length).toBeGreaterThan(10);
  expect(names.filter(({ free }) => !free)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(720);
  await lab.play();
  await expect.poll(async () => (await lab.state()).playing).toBe(true);
});

test("when presenting a lesson, a clicker advances it, questions are large, and the screen can be blanked and restored", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/quorum?scene=1.3");
  await reader.waitForBeat(
    "A and B form a write quorum, so Alice’s write succeeds before C has Oslo.",
  );
  const before = (await reader.caption.boundingBox())!;
  await page.keyboard.press("f");
  await expect(page.getByRole("banner")).toHaveCount(0);
  await expect(reader.text).toBeHidden();
  expect((await reader.caption.boundingBox())!.width).toBeGreaterThan(before.width);
  await page.keyboard.press("PageDown");
  await expect(reader.text.getByRole("button")).toHaveCount(3);
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press("PageDown");
  // Revealing the answer hides the wrong choices, so only the correct one remains.
  await expect(reader.text.getByRole("button")).toHaveCount(1);
  await page.keyboard.press(".");
  const black = page.getByText("The screen is blank.");
  await expect(black).toBeAttached();
  await page.keyboard.press("PageDown");
  await expect(black).toHaveCount(0);
  await page.keyboard.press("PageDown");
  await reader.waitForBeat(
    "Bob asks C, which still has Rome. C waits for a read quorum of R = 2 replicas.",
  );
  await page.keyboard.press("Escape");
  await expect(page.getByRole("banner")).toHaveCount(0);
  await page.keyboard.press("f");
  await expect(page.getByRole("banner")).toBeVisible();
  await expect(page).toHaveURL(/#\/quorum\?scene=2\.1$/);
  expect(lab.consoleErrors).toEqual([]);
});

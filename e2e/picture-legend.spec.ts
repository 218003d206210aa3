/** Tests the legend that explains an illustration's symbols. */
import { expect, test, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { SCREENS } from "./pages/legibility.ts";
import { Reader, scenesOf } from "./pages/reader.ts";
import { axeViolations } from "./pages/scan.ts";

const legend = (page: Page) => page.getByRole("list", { name: "In the picture" });
const entry = (page: Page, hasText: string) =>
  legend(page).getByRole("listitem").filter({ hasText });
const outlines = (page: Page) => page.locator("[data-spotlight] > g > rect");

test.use({ hasTouch: true, reducedMotion: "reduce" });

test("the legend lists what is drawn, and points it out by mouse, keyboard, and touch", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  const dashed = entry(page, "Dashed entry");
  await page.goto("./#/raft-reads?scene=1.1");
  await expect(dashed).toBeVisible();
  await expect(entry(page, "Confirmation")).toHaveCount(0);
  expect(await axeViolations(page)).toEqual([]);

  await test.step("the pointer outlines both followers' entries", async () => {
    await dashed.hover();
    await expect(outlines(page)).toHaveCount(2);
    const part = (await page.locator('[data-legend^="Dashed entry"]').first().boundingBox())!;
    const outline = (await outlines(page).first().boundingBox())!;
    expect(Math.hypot(part.x - outline.x, part.y - outline.y)).toBeLessThan(12);
    await page.mouse.move(0, 0);
    await expect(outlines(page)).toHaveCount(0);
  });

  await test.step("the focus does too, and Space still moves on", async () => {
    await dashed.focus();
    await expect(outlines(page)).toHaveCount(2);
    await page.keyboard.press("Space");
    await expect(reader.text.getByText("Question", { exact: true })).toBeVisible();
    await expect(outlines(page)).toHaveCount(0);
  });

  await test.step("a tap turns the outlines on and off", async () => {
    await page.setViewportSize(SCREENS.phone);
    await dashed.tap();
    await expect(outlines(page)).toHaveCount(2);
    await dashed.tap();
    await expect(outlines(page)).toHaveCount(0);
    await page.setViewportSize(SCREENS.laptop);
  });

  await test.step("a tap on a symbol explains it in place", async () => {
    await page.setViewportSize(SCREENS.phone);
    await expect(page.locator("#stage [data-illustration]")).toHaveAttribute("viewBox", /^0 0 3/);
    const symbol = page.locator('[data-legend^="Dashed entry"]').first();
    const tip = page.getByRole("tooltip").filter({ hasText: "Dashed entry" });
    for (const dismiss of [() => reader.caption.tap(), () => page.keyboard.press("Escape")]) {
      await symbol.tap({ force: true });
      await expect(tip).toBeInViewport({ ratio: 1 });
      await expect(outlines(page)).toHaveCount(1);
      await dismiss();
      await expect(tip).toHaveCount(0);
    }
    await page.setViewportSize(SCREENS.laptop);
  });

  await test.step("the final challenge has the legend", async () => {
    await reader.goTo("raft-reads", "final");
    await reader.button("Run my plan").click();
    await expect(reader.button("Watch again")).toBeVisible();
    await expect(legend(page)).toBeVisible();
  });

  await test.step("another beat has other entries, and so does a child", async () => {
    await reader.goTo("raft-reads", "4.2");
    await expect(entry(page, "Confirmation")).toBeVisible();
    await expect(dashed).toHaveCount(0);
    await reader.setLevel("Like I’m five");
    await expect(entry(page, "Raised hand")).toBeVisible();
    await expect(entry(page, "Confirmation")).toHaveCount(0);
    await reader.setLevel("Student");
  });

  await test.step("the lab has the legend while it shows the picture", async () => {
    await lab.open("raft-reads");
    await lab.goTo(6);
    await reader.button("Show picture").click();
    await expect(entry(page, "Index and term")).toBeVisible();
    await reader.button("Show network").click();
    await expect(legend(page)).toHaveCount(0);
  });
  expect(lab.consoleErrors).toEqual([]);
});

test("during playback, entries keep their order, and each sample matches its text", async ({
  page,
}) => {
  const reader = new Reader(page);
  const [first, ...others] = scenesOf("two-phase-commit")
    .scenes[3]!.parts.flatMap((part) => (part.type === "beat" ? part.caption : []))
    .slice(3);
  const mismatches: string[] = [];
  await page.exposeFunction("reportMismatch", (text: string) => mismatches.push(text));
  // A sample is in a closed shadow root, so the test looks at it on its way in.
  await page.addInitScript(() => {
    ShadowRoot.prototype.replaceChildren = function (this: ShadowRoot, sample: Element) {
      const text = this.host.closest("li")!.textContent;
      if (sample.firstElementChild!.getAttribute("data-legend") !== text)
        Reflect.get(window, "reportMismatch")(text);
      DocumentFragment.prototype.replaceChildren.call(this, sample);
    };
  });
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.goto("./#/two-phase-commit?scene=4.4");
  await reader.waitForBeat(first!);
  await expect(entry(page, "In doubt")).toBeVisible();
  const lists = await page.evaluateHandle(() => {
    const all: string[][] = [];
    new MutationObserver(() =>
      all.push(
        [...document.querySelectorAll('[aria-label="In the picture"] li')].map(
          (item) => item.textContent,
        ),
      ),
    ).observe(document.querySelector("aside")!, { childList: true, subtree: true });
    return all;
  });
  for (const caption of others) {
    await reader.button("Next").click();
    await reader.waitForBeat(caption);
  }
  await expect(entry(page, "In doubt")).toHaveCount(0);
  expect(mismatches).toEqual([]);
  const all = await lists.jsonValue();
  for (const [i, list] of all.entries()) {
    const kept = (all[i - 1] ?? list).filter((text) => list.includes(text));
    expect(list.slice(0, kept.length)).toEqual(kept);
  }
});

test("a button scrolls to the entries that the pane cuts off", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 640 });
  await page.goto("./#/multi-leader?scene=4.5");
  const last = legend(page).getByRole("listitem").nth(4);
  const more = page.getByRole("button", { name: "More symbols" });
  await expect(last).toBeAttached();
  await expect(more).toBeInViewport();
  await more.click();
  await expect(last).toBeInViewport({ ratio: 1 });
  await expect(more).toBeHidden();
});

test("that button is either whole or hidden, wherever the pane's edge falls", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./#/raft-replication?scene=1.4");
  await expect(legend(page).getByRole("listitem").first()).toBeAttached();
  const more = page.getByRole("button", { name: "More symbols" });
  /** Moves the legend until its list begins this many CSS pixels below the edge of the screen. */
  const moveList = (offset: number) =>
    legend(page).evaluate((list, below) => {
      const { style } = list.parentElement!;
      style.marginTop = "0";
      style.marginTop = `${innerHeight + below - list.getBoundingClientRect().top}px`;
    }, offset);
  await moveList(-15);
  await expect(more).toBeInViewport({ ratio: 0.95 });
  await moveList(40);
  await expect(legend(page)).not.toBeInViewport();
  await expect(more).toBeHidden();
});

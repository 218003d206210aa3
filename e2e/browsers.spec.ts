/** Covers bugs from Safari and Firefox, as far as Chromium can imitate those browsers. */
import { expect, test, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";

/** Replaces the clipboard with one that, like Safari's, only accepts a write that starts during a click or key press. */
async function useStrictClipboard(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const write = async ([item]: ClipboardItem[]): Promise<void> => {
      // The command palette responds to a key press by dispatching `cmdk-item-select`, so treat that event as the key
      // press.
      if (!/^(click|cmdk-item-select)$/.test(window.event?.type ?? ""))
        throw new Error("Not allowed");
      document.documentElement.dataset["copied"] = await (await item!.getType("text/plain")).text();
    };
    Object.defineProperty(navigator, "clipboard", { value: { write } });
  });
}

test("sharing starts its clipboard write during the click", async ({ page }) => {
  await useStrictClipboard(page);
  const lab = new Lab(page);
  await lab.open("cap");
  const link = await lab.copyLink();
  await expect(page.locator("html")).toHaveAttribute("data-copied", link);
});

test("sharing from the palette starts its clipboard write during the key press", async ({
  page,
}) => {
  await useStrictClipboard(page);
  await new Lab(page).open("cap");
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill("share this run");
  await expect(page.getByRole("dialog").getByRole("option", { selected: true })).toContainText(
    "Share this run",
  );
  await page.keyboard.press("Enter");
  const link = await page.getByRole("textbox", { name: "Link to this run" }).inputValue();
  await expect(page.locator("html")).toHaveAttribute("data-copied", link);
});

test("the share dialog still shows the link when copying is blocked", async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(navigator, "clipboard", { value: undefined }),
  );
  const lab = new Lab(page);
  await lab.open("cap");
  await lab.button("Share").click();
  await expect(page.getByRole("dialog")).toContainText("Your browser blocked copying.");
  await expect(page.getByRole("textbox", { name: "Link to this run" })).toHaveValue(/#\/cap/);
  expect(lab.consoleErrors).toEqual([]);
});

for (const [failure, message] of [
  ["has no captureStream", "couldn’t record"],
  ["throws", "couldn’t record"],
  ["reports an error", "couldn’t record"],
  ["records nothing", "The recording was empty."],
] as const)
  test(`a recorder that ${failure} shows a message and saves no file`, async ({ page }) => {
    await page.addInitScript((how) => {
      if (how === "has no captureStream")
        Reflect.deleteProperty(HTMLCanvasElement.prototype, "captureStream");
      window.MediaRecorder = class extends MediaRecorder {
        constructor(stream: MediaStream) {
          super(stream);
          if (how === "throws") throw new DOMException("No encoder", "NotSupportedError");
        }
        override start(): void {
          setTimeout(() => {
            if (how === "reports an error") this.dispatchEvent(new Event("error"));
            this.dispatchEvent(new Event("stop"));
          });
        }
      };
    }, failure);
    const saved: string[] = [];
    page.on("download", (download) => saved.push(download.suggestedFilename()));
    const lab = new Lab(page);
    await lab.open("cap");
    await lab.moreTools();
    await lab.button(/^Record$/).click();
    await lab.button(/^WebM/).click();
    await expect(lab.toast).toContainText(message);
    await expect(lab.button(/^Record$/)).toBeVisible();
    expect(saved).toEqual([]);
    expect(lab.consoleErrors).toEqual([]);
  });

test("a flyout at the bottom of the window opens where it can be seen", async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 730 });
  const lab = new Lab(page);
  await lab.open("cap");
  await lab.moreTools();
  await lab.button(/^Record$/).click();
  await expect(lab.button(/^WebM/)).toBeInViewport({ ratio: 1 });
});

for (const hash of ["#/gossip/reference", "#/raft-reads?scene=7.4"])
  test(`long formulas in ${hash} scroll instead of widening the text`, async ({ page }) => {
    await page.setViewportSize({ width: 240, height: 700 });
    await page.goto(`./${hash}`);
    if (hash.includes("scene")) await page.getByText("Show the explanation").click();
    await expect(page.locator("math").first()).toBeVisible();
    const formulas = await page.locator("[data-formula]").evaluateAll((all) =>
      all.map((item) => {
        item.scrollLeft = 10_000;
        return { scrolls: item.scrollLeft > 0, right: item.getBoundingClientRect().right };
      }),
    );
    expect(formulas.some(({ scrolls }) => scrolls)).toBe(true);
    expect(formulas.filter(({ right }) => right > 240)).toEqual([]);
  });

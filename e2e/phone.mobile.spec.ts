import { expect, test } from "@playwright/test";
import { swipe } from "./pages/drag.ts";
import { Lab } from "./pages/lab.ts";

test("on a phone, the canvas is on top, the playback bar is at the bottom, and panels open as sheets", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.goto("./#/raft-election/lab");
  await lab.ready("raft-election");
  await lab.pause();
  await lab.goTo(9);
  const width = page.viewportSize()!.width;
  const canvas = (await page.locator("canvas").first().boundingBox())!;
  expect(canvas.width).toBeGreaterThan(width - 32);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
    width,
  );
  await expect(lab.rightNow).toBeVisible();
  await lab.button("More tools").tap();
  for (const sheet of ["Faults", "Settings", "Inspector", "Checks", "Panels"]) {
    await page.getByRole("button", { name: sheet, exact: true }).tap();
    await expect(page.getByRole("dialog", { name: sheet })).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(page.getByRole("dialog")).toBeHidden();
  }
  expect(lab.consoleErrors).toEqual([]);
});

test("a tap crashes a node, and its inspector restarts it", async ({ page }) => {
  const lab = new Lab(page);
  await page.goto("./#/cap/lab");
  await lab.ready("cap");
  await lab.pause();
  await lab.goTo(2);
  await lab.node("n2").tap();
  const status = async () => (await lab.state()).nodes.find((node) => node.id === "n2")?.status;
  await expect.poll(status).toBe("crashed");
  await lab.inspect(lab.node("n2"));
  await page.getByRole("dialog").getByRole("button", { name: "Restart", exact: true }).tap();
  await expect.poll(status).toBe("up");
});

test("a partition can be drawn with a finger @fast", async ({ page }) => {
  const lab = new Lab(page);
  await page.goto("./#/cap/lab");
  await lab.ready("cap");
  await lab.pause();
  await lab.goTo(3);
  const box = async (id: string) => (await lab.node(id).boundingBox())!;
  const [n1, n2, n3, n4] = [await box("n1"), await box("n2"), await box("n3"), await box("n4")];
  const y = (Math.max(n1.y + n1.height, n2.y + n2.height) + Math.min(n3.y, n4.y)) / 2;
  const stage = (await page.locator("canvas").first().boundingBox())!;
  await swipe(page, { x: stage.x + stage.width - 4, y }, { x: stage.x + 4, y });
  await expect(lab.link("n1", "n3")).toHaveAccessibleName(/cut/);
  await expect(lab.link("n1", "n2")).not.toHaveAccessibleName(/cut/);
});

test("a comparison shows both canvases above the timeline", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto("./#/cap/lab?beside=set:mode:AP&left=CP&right=AP&play=0");
  const second = page.getByRole("region", { name: "AP", exact: true });
  await expect(second.locator("[data-node=n1]")).toBeInViewport();
  await expect(page.getByRole("slider", { name: "Time" })).toBeInViewport();
  const stage = (await second.boundingBox())!;
  const playback = (await page.getByRole("region", { name: "Playback controls" }).boundingBox())!;
  expect(stage.y + stage.height).toBeLessThanOrEqual(playback.y + 1);
});

test("a tapped control is painted pressed before its action runs", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  const controls = [page.locator("label", { hasText: "Like I’m five" }), lab.button("Play")];
  for (const control of controls) {
    const frame = await control.evaluateHandle((element) => {
      const seen = { pressed: false, acted: true };
      const look = (): void => {
        seen.pressed = element.hasAttribute("data-press-layer")
          ? getComputedStyle(element, "::before").opacity === "1"
          : getComputedStyle(element).boxShadow.includes("inset");
        const { playing } = window.netsplit.state();
        seen.acted = playing || element.querySelector("input")?.checked === true;
      };
      // Look when the page has handled the click, or the touch if it has canceled the click.
      const stop = new AbortController();
      const onTap = (event: Event): void => {
        if (event.type === "touchend" && !event.defaultPrevented) return;
        stop.abort();
        look();
      };
      for (const type of ["touchend", "click"])
        addEventListener(type, onTap, { signal: stop.signal });
      return seen;
    });
    await control.tap();
    expect(await frame.jsonValue()).toEqual({ pressed: true, acted: false });
    await expect(page.locator("[data-touched]")).toHaveCount(0);
  }
  await expect(page.getByRole("radio", { name: "Like I’m five" })).toBeChecked();
  await expect.poll(async () => (await lab.state()).playing).toBe(true);
});

test("a touched node stays highlighted until the finger lifts, and then it crashes", async ({
  page,
}) => {
  await page.goto("./#/cap/lab");
  const node = page.locator('[data-node="n2"]');
  const first = await node.evaluateHandle((button) => {
    const seen = { opacity: "", color: "" };
    const look = (): void => {
      const { opacity, backgroundColor } = getComputedStyle(button, "::before");
      Object.assign(seen, { opacity, color: backgroundColor });
    };
    addEventListener("pointerup", look, { once: true });
    return seen;
  });
  await node.tap();
  await expect(node).toHaveAccessibleName(/down/);
  const opacity = () => node.evaluate((button) => getComputedStyle(button, "::before").opacity);
  await expect.poll(opacity).toBe("0");
  expect(await first.jsonValue()).toEqual({
    opacity: "1",
    color: expect.not.stringContaining("rgba(0, 0, 0, 0)"),
  });
});

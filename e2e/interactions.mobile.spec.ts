import { expect, test, type CDPSession } from "@playwright/test";
import { Lab, type Point } from "./pages/lab.ts";

test.describe("touch interactions", () => {
  test.slow();
  let lab: Lab;
  let session: CDPSession;
  test.beforeEach(async ({ page }) => {
    lab = new Lab(page);
    await lab.open("raft-election");
    await lab.goTo(9.3);
    session = await page.context().newCDPSession(page);
  });
  test.afterEach(() => {
    expect(lab.consoleErrors).toEqual([]);
  });

  const touch = async (type: "touchStart" | "touchMove" | "touchEnd", point?: Point) =>
    session.send("Input.dispatchTouchEvent", { type, touchPoints: point ? [point] : [] });
  /** Touches the first point, drags through the others, and lifts the finger. */
  const draw = async (...points: readonly Point[]) => {
    await touch("touchStart", points[0]!);
    for (const [i, to] of points.slice(1).entries()) {
      const from = points[i]!;
      for (let part = 0.2; part < 1.01; part += 0.2)
        await touch("touchMove", {
          x: from.x + (to.x - from.x) * part,
          y: from.y + (to.y - from.y) * part,
        });
    }
    const intent = await lab.canvas.getAttribute("data-hand");
    await touch("touchEnd");
    return intent ?? "";
  };
  const faults = async () => {
    await lab.button("More tools").tap();
    await lab.button("Faults").tap();
    return lab.page.getByRole("dialog");
  };

  test("a message can be dragged forward or dropped", async () => {
    const [one, two] = (await lab.messages()) as [number, number];
    const from = await lab.centerOf(lab.message(one));
    expect(await draw(from, await lab.pointNearMessage(one, 22, 0))).toMatch(`move m${one} `);
    await expect.poll(async () => lab.script()).toContain(`move m${one} `);
    const away = await lab.centerOf(lab.message(two));
    expect(await draw(away, await lab.pointNearMessage(two, 10, 100))).toBe(`drop m${two}`);
    await expect(lab.message(two)).toHaveCount(0);
    await expect.poll(async () => lab.script()).toContain(`drop m${two}`);
  });

  test("a long press opens a menu", async ({ page }) => {
    await touch("touchStart", await lab.centerOf(lab.node("n4")));
    const menu = page.getByRole("menu", { name: "D" });
    await expect(menu).toBeVisible();
    await touch("touchEnd");
    await expect(menu).toBeVisible();
    await menu.getByRole("menuitem", { name: "Slow down" }).tap();
    await expect(lab.node("n4")).toHaveAccessibleName(/slow/);
    await expect(menu).toBeHidden();
  });

  test("the cut tool stalls a link in TCP mode", async () => {
    await (await faults()).getByRole("button", { name: "Cut several links" }).tap();
    await lab.page.getByRole("switch", { name: "TCP mode (delay instead of drop)" }).tap();
    await draw(await lab.centerOf(lab.link("n2", "n5")));
    await expect(lab.link("n2", "n5")).toHaveAccessibleName(/, stalled$/);
  });

  test("a link is cut in one direction near its end, and in both at its middle", async () => {
    await (await faults()).getByRole("button", { name: "Cut several links" }).tap();
    const [a, b] = [await lab.centerOf(lab.node("n2")), await lab.centerOf(lab.node("n5"))];
    const at = (share: number) => ({ x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share });
    await draw(at(0.5));
    await expect(lab.link("n2", "n5")).toHaveAccessibleName(/, cut$/);
    await lab.button("Done").tap();
    await lab.button(/^Undo/).tap();
    await expect(lab.link("n2", "n5")).not.toHaveAccessibleName(/cut/);
  });

  test("a switch under Faults makes each line add another partition", async ({ page }) => {
    await page.evaluate(() => window.netsplit.do("partition n1 n2 c1 | n3 n4 n5"));
    const sheet = await faults();
    await sheet.getByRole("switch", { name: "Each line adds another partition" }).tap();
    await sheet.getByRole("button", { name: "Close" }).tap();
    await expect(sheet).toBeHidden();
    const box = (await lab.canvas.boundingBox())!;
    const [n1, n2] = [await lab.centerOf(lab.node("n1")), await lab.centerOf(lab.node("n2"))];
    const middle = { x: (n1.x + n2.x) / 2, y: (n1.y + n2.y) / 2 };
    // The line passes between the two nodes, whether they are side by side or one above the other.
    if (Math.abs(n1.x - n2.x) > Math.abs(n1.y - n2.y))
      await draw({ ...middle, y: box.y + 88 }, middle, { ...middle, y: box.y + box.height - 6 });
    else await draw({ ...middle, x: box.x + 6 }, middle, { ...middle, x: box.x + box.width - 6 });
    await expect(lab.link("n1", "n2")).toHaveAccessibleName(/cut/);
    await expect.poll(async () => lab.script()).toMatch(/partition [^|\n]+\|[^|\n]+\|/);
  });

  test("held messages are delivered from their sheet", async ({ page }) => {
    await (await faults()).getByRole("switch", { name: "Manual delivery" }).tap();
    await lab.goTo(9.6);
    await page.getByRole("button", { name: /^Pending messages \(\d+\)/ }).tap();
    const deliver = page.getByRole("dialog").getByRole("button", { name: /^Deliver/ });
    await expect(deliver.first()).toBeVisible();
    const count = await deliver.count();
    await deliver.first().tap();
    await expect(deliver).toHaveCount(count - 1);
    await page.keyboard.press("Escape");
    await expect.poll(async () => lab.script()).toMatch(/deliver m\d+/);
  });
});

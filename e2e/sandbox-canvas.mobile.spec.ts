/** Edits a design on the canvas with a finger. */
import { expect, test } from "@playwright/test";
import { DesignCanvas, SHOP } from "./pages/design-canvas.ts";
import { measureDrawing } from "./pages/drawing.ts";
import type { Point } from "./pages/lab.ts";

test("a finger wires, moves, selects, and deletes", async ({ page }) => {
  const canvas = await DesignCanvas.open(page, SHOP);
  const session = await page.context().newCDPSession(page);
  const touch = (type: "touchStart" | "touchMove" | "touchEnd", point?: Point) =>
    session.send("Input.dispatchTouchEvent", { type, touchPoints: point ? [point] : [] });
  // The finger starts to move in the same batch, because a slow machine would turn a pause into a long press.
  const drag = async (from: Point, to: Point): Promise<void> => {
    await Promise.all([
      touch("touchStart", from),
      touch("touchMove", { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }),
    ]);
    await touch("touchMove", to);
    await touch("touchEnd");
  };

  const [lb, api, cache] = (await canvas.centersOf(["lb", "api.2", "hot.1"])) as [
    Point,
    Point,
    Point,
  ];
  expect([api.y > lb.y, cache.y > api.y]).toEqual([true, true]);
  await drag(await canvas.handleOf("api.2"), cache);
  await expect(canvas.announcement).toHaveText("Wired API to Cache.");

  await drag(lb, { x: lb.x + 30, y: lb.y });
  await expect(canvas.announcement).toHaveText("Moved Balancer.");
  expect(Math.abs((await canvas.centerOf(canvas.node("lb"))).x - lb.x - 30)).toBeLessThan(2);

  await canvas.node("hot.1").tap();
  await expect(canvas.node("hot.1")).toHaveAttribute("aria-pressed", "true");
  await touch("touchStart", cache);
  const item = page.getByRole("menuitem", { name: "Delete Cache" });
  await expect(item).toBeVisible();
  await touch("touchEnd");
  await item.tap();
  await expect(canvas.node("hot.1")).toHaveCount(0);

  await page.evaluate(() => window.netsplit.do("add cdn cdn; add fresh cache; wire api fresh"));
  await expect(canvas.node("fresh.1")).toBeVisible();
  const { texts, overlaps, smallestFont } = await measureDrawing(page);
  expect(texts).toEqual(expect.arrayContaining(["Shoppers", "cdn", "fresh"]));
  expect(overlaps).toEqual([]);
  expect(smallestFont).toBeGreaterThanOrEqual(13);
  expect(canvas.consoleErrors).toEqual([]);
});

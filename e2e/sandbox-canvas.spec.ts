/** Edits and breaks a design on the canvas, by mouse and by keyboard. */
import { expect, test } from "@playwright/test";
import { DesignCanvas, SHOP } from "./pages/design-canvas.ts";
import { measureDrawing } from "./pages/drawing.ts";

let canvas: DesignCanvas;
test.beforeEach(async ({ page }) => {
  canvas = await DesignCanvas.open(page, SHOP);
});
test.afterEach(() => {
  expect(canvas.consoleErrors).toEqual([]);
});

test("the mouse wires, moves, selects, and deletes, and nothing else moves", async ({ page }) => {
  const others = ["web", "api.1", "api.2", "hot.1", "db.1"];
  const before = await canvas.centersOf(others);
  await expect(canvas.node("hot.1")).toHaveAccessibleName(/gets no requests/);
  await canvas.dragMouse(await canvas.handleOf("api.1"), before[3]!);
  await expect(canvas.announcement).toHaveText("Wired API to Cache.");
  await expect(canvas.node("hot.1")).not.toHaveAccessibleName(/gets no requests/);

  await canvas.dragMouse(await canvas.handleOf("lb"), before[3]!);
  await expect(canvas.toast).toContainText("only a service or a worker can use a cache");
  await expect(canvas.wire("lb", "hot")).toHaveCount(0);

  const from = await canvas.centerOf(canvas.node("lb"));
  await canvas.dragMouse(from, { x: from.x, y: from.y - 150 });
  await expect(canvas.announcement).toHaveText("Moved Balancer.");
  expect(Math.abs((await canvas.centerOf(canvas.node("lb"))).y - from.y + 150)).toBeLessThan(2);
  expect((await canvas.script()).match(/place .*/g)).toHaveLength(1);

  await canvas.wire("api", "hot").click();
  await expect(canvas.wire("api", "hot")).toHaveAttribute("aria-pressed", "true");
  await page.keyboard.press("Delete");
  await expect(canvas.wire("api", "hot")).toHaveCount(0);
  expect(await canvas.centersOf(others)).toEqual(before);

  await canvas.node("api.2").click();
  await expect(canvas.node("api.1")).toHaveAttribute("aria-pressed", "true");
  await page.keyboard.press("Delete");
  await expect(canvas.node("api.1")).toHaveCount(0);
  await page.keyboard.press("Control+z");
  await expect(canvas.node("api.1")).toHaveCount(1);
  expect(await canvas.centersOf(others)).toEqual(before);
});

test("the keyboard selects, moves, wires, and deletes", async ({ page }) => {
  const { keyboard } = page;
  await keyboard.press("Tab");
  await canvas.node("lb").focus();
  // A part of the page that loads late can shift the whole canvas, so the move is measured against a neighbor.
  const offset = async (): Promise<number> => {
    const [balancer, shoppers] = await canvas.centersOf(["lb", "web"]);
    return balancer!.y - shoppers!.y;
  };
  const before = await offset();
  await keyboard.press("Enter");
  await expect(canvas.node("lb")).toHaveAttribute("aria-pressed", "true");
  for (let i = 0; i < 3; i++) await keyboard.press("ArrowUp");
  await expect(canvas.announcement).toHaveText("Moved Balancer.");
  await expect.poll(async () => Math.abs((await offset()) - before + 60)).toBeLessThan(4);

  await keyboard.press("Escape");
  await keyboard.press("ArrowRight");
  await expect(canvas.node("api.1")).toBeFocused();
  await keyboard.press("w");
  await expect(canvas.announcement).toContainText("Pick what API calls");
  await expect(canvas.node("hot.1")).toBeFocused();
  await keyboard.press("Enter");
  await expect(canvas.announcement).toHaveText("Wired API to Cache.");
  await keyboard.press("Delete");
  await expect(canvas.node("hot.1")).toHaveCount(0);
  await expect(canvas.canvas.locator(":focus")).toHaveCount(1);
});

test("dropping a component in or out of a region sets its region", async () => {
  await canvas.show(`${SHOP}\nset db.region east\nset east.label "East"`);
  const region = async () => (await canvas.node("east").boundingBox())!;
  const [cache, api] = await canvas.centersOf(["hot.1", "api.1"]);
  await canvas.dragMouse(cache!, await canvas.centerOf(canvas.node("db.2")));
  await expect(canvas.announcement).toHaveText("Moved Cache into East.");
  expect(await canvas.script()).toContain("set hot.region east");
  await canvas.dragMouse(await canvas.centerOf(canvas.node("hot.1")), {
    x: (await region()).x - 300,
    y: api!.y - 150,
  });
  await expect(canvas.announcement).toHaveText("Moved Cache out of East.");
  expect(await canvas.script()).toContain("set hot.region none");
  const palette = await canvas.centerOf(canvas.page.getByRole("button", { name: /Quorum store/ }));
  await canvas.dragMouse(palette, await canvas.centerOf(canvas.node("db.1")));
  await expect.poll(async () => (await canvas.script()).match(/\.region east/g)).toHaveLength(3);
});

test("an edit keeps the zoom", async ({ page }) => {
  const at = await canvas.centerOf(canvas.node("api.1"));
  await page.mouse.move(at.x, at.y);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -100);
  await expect(canvas.button("Reset view")).toBeVisible();
  await page.keyboard.up("Control");
  const before = await canvas.node("api.1").boundingBox();
  await page.evaluate(() => window.netsplit.do("wire api hot"));
  await expect(canvas.wire("api", "hot")).toHaveCount(1);
  expect(await canvas.node("api.1").boundingBox()).toEqual(before);
});

test("Break mode has the lab's gestures, and the menu has both sets in either mode", async ({
  page,
}) => {
  const item = (name: string) => page.getByRole("menuitem", { name, exact: true });
  await canvas.node("api.2").click({ button: "right" });
  await expect(item("Delete API")).toBeVisible();
  await item("Crash").click();
  await expect(canvas.node("api.2")).toHaveAccessibleName(/down/);

  await page.keyboard.press("b");
  await expect(page.locator("[data-gesture-hint]")).toContainText("to crash it");
  await canvas.node("api.2").click();
  await expect(canvas.node("api.2")).not.toHaveAccessibleName(/down/);
  await canvas.link("db.1", "db.2").click();
  await expect(canvas.link("db.1", "db.2")).toHaveAccessibleName("Link Orders 1 to Orders 2, cut");
  await canvas.drawPartition(["api.1"], ["db.1"]);
  await expect
    .poll(() => canvas.script())
    .toMatch(/partition web lb api\.1 api\.2 \| hot\.1 db\.1 db\.2 db\.operator/);

  await canvas.node("api.1").click({ button: "right" });
  await item("Wire to…").click();
  await expect(canvas.announcement).toContainText("Pick what API calls");
  await canvas.node("hot.1").click();
  await expect(canvas.wire("api", "hot")).toHaveCount(1);
});

test("a failing design is drawn legibly, with its notes, and exports as SVG", async ({ page }) => {
  await canvas.show(`${SHOP}
wire api hot
set web.rate 1000
set web.writes 50%
set network.latency 5ms
set api.threads 12
set db.region east
add pool service autoscale=60% max=12
at 0.9s cut db.1-db.2
at 1s crash db.1
until 3s`);
  await expect(canvas.node("db.2")).toHaveAccessibleName(/Orders lost \d+ confirmed write/);
  await expect(canvas.node("pool.1")).toHaveCount(1);
  await expect(canvas.node("pool.12").or(canvas.node("db.operator"))).toHaveCount(0);
  const { texts, overlaps, smallestFont } = await measureDrawing(page);
  expect(texts).toEqual(
    expect.arrayContaining(["east", "Bottleneck", "Gets no requests", "async"]),
  );
  expect(texts.join()).toMatch(/\d+ writes? lost/);
  expect(overlaps).toEqual([]);
  expect(smallestFont).toBeGreaterThanOrEqual(13);

  await canvas.moreTools();
  await canvas.button("Export").click();
  const download = page.waitForEvent("download");
  await canvas.button(/SVG/).click();
  const svg = (await (await (await download).createReadStream()).toArray()).join("");
  for (const text of ["Orders 2", "Bottleneck", "east"]) expect(svg).toContain(`>${text}<`);
});

test("the canvas switches between a lab and a design", async ({ page }) => {
  await page.evaluate(() => (location.hash = "#/cap/lab"));
  await canvas.ready("cap");
  await expect(canvas.node("n1")).toBeVisible();
  await expect(canvas.node("lb")).toHaveCount(0);
  await page.evaluate(() => (location.hash = "#/sandbox"));
  await expect(canvas.wire("lb", "api")).toBeVisible();
  await expect(canvas.node("n1")).toHaveCount(0);
});

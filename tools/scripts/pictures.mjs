/**
 * `npm run pictures` regenerates the pictures in `docs/` by using the built page with a real mouse.
 * The page's clock is advanced one frame at a time, so the animation is smooth on any machine.
 */
import { join } from "node:path";
import { ensureBrowser, installedBrowser } from "./browser.mjs";
import { ensureBuilt } from "./build.mjs";
import { ensureInstalled, ROOT } from "./install.mjs";

/** The length of one frame of the animation, in wall ms. */
const FRAME = 80;
const VIEWPORT = { width: 1440, height: 900 };
const ANIMATION_WIDTH = 1080;

ensureInstalled();
ensureBrowser();
const status = ensureBuilt("page");
if (status !== 0) process.exit(status);

const { chromium } = await import("@playwright/test");
const { default: sharp } = await import("sharp");
const { preview } = await import("vite");

const server = await preview({ root: ROOT, logLevel: "error", preview: { port: 0 } });
const executablePath = installedBrowser();
const browser = await chromium.launch({
  ...(executablePath && { executablePath }),
  args: ["--disable-gpu", "--font-render-hinting=slight"],
});
const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: "block" });
/** @type {Buffer[]} */
const frames = [];
let pointer = { x: 760, y: 620 };

try {
  await openLab();
  await recordAnimation();
  await sharp(frames, { join: { animated: true } })
    .gif({ delay: frames.map(() => FRAME), colors: 128, dither: 0, interFrameMaxError: 6 })
    .toFile(join(ROOT, "docs", "lab.gif"));
  await captureMoreTools();
  console.log("Wrote docs/lab.gif and docs/more-tools.png.");
} finally {
  await browser.close();
  await server.close();
}

async function openLab() {
  await page.clock.install();
  await page.goto(`${server.resolvedUrls?.local[0]}#/cap/lab?play=0`);
  await page.getByRole("region", { name: "Try this" }).waitFor();
  await page.getByRole("combobox", { name: "Speed" }).selectOption("1");
  await page.evaluate(() => window.netsplit.seek(2_000_000));
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 5_000);
  await page.evaluate(() => {
    // Screenshots don't include the mouse pointer, so the page draws one.
    const dot = document.body.appendChild(document.createElement("div"));
    dot.id = "pointer";
    dot.style.cssText =
      "position:fixed;z-index:999;width:22px;height:22px;margin:-11px;border-radius:50%;background:#111a;border:2px solid #fff;pointer-events:none";
    addEventListener(
      "pointermove",
      ({ x, y }) => Object.assign(dot.style, { left: `${x}px`, top: `${y}px` }),
      true,
    );
    window.netsplit.play();
  });
}

/** Crashes a node, partitions the network, and switches from CP to AP. */
async function recordAnimation() {
  const node = (/** @type {string} */ id) => page.locator(`[data-node="${id}"]`);
  await click(node("n5"));
  await wait(1_200);

  const x = ((await centerOf(node("n2"))).x + (await centerOf(node("n3"))).x) / 2;
  await moveTo({ x, y: VIEWPORT.height - 130 });
  await page.mouse.down();
  await moveTo({ x, y: 110 });
  await page.mouse.up();
  await wait(3_600);

  await click(page.getByText("available", { exact: true }));
  await wait(6_000);
}

async function captureMoreTools() {
  await page.evaluate(() => window.netsplit.pause());
  await page.locator("#pointer").evaluate((dot) => dot.remove());
  await page.clock.resume();
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.getByRole("button", { name: "More tools" }).click();
  await page.getByRole("tab", { name: "Space-time diagram" }).click();
  // The diagram is loaded on demand and then drawn.
  await page.waitForTimeout(3_000);
  await sharp(await page.screenshot())
    .png({ palette: true })
    .toFile(join(ROOT, "docs", "more-tools.png"));
}

/** Records frames for this many wall ms. @param {number} duration */
async function wait(duration) {
  for (let elapsed = 0; elapsed < duration; elapsed += FRAME) {
    // The worker answers in real time, so the clock moves in small steps that it can keep up with.
    for (let step = 0; step < 4; step++) await page.clock.runFor(FRAME / 4);
    frames.push(
      await sharp(await page.screenshot())
        .resize(ANIMATION_WIDTH)
        .png({ compressionLevel: 1 })
        .toBuffer(),
    );
  }
}

/** @param {{ x: number, y: number }} target */
async function moveTo(target) {
  const steps = 8;
  for (let step = 1; step <= steps; step++) {
    const eased = Math.sin(((step / steps) * Math.PI) / 2) ** 2;
    await page.mouse.move(
      pointer.x + (target.x - pointer.x) * eased,
      pointer.y + (target.y - pointer.y) * eased,
    );
    await wait(FRAME);
  }
  pointer = target;
}

/** @param {import("@playwright/test").Locator} locator */
async function click(locator) {
  await moveTo(await centerOf(locator));
  await wait(400);
  await page.mouse.click(pointer.x, pointer.y);
}

/** @param {import("@playwright/test").Locator} locator */
async function centerOf(locator) {
  const box = await locator.boundingBox();
  if (!box) throw new Error(`${locator.toString()} isn't visible.`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

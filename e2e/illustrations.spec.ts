/** Tests playing in an illustration. `every-lesson.spec.ts` measures all of them. */
import { expect, test, type Page } from "@playwright/test";
import { findIllustrationProblems } from "./pages/illustrations.ts";
import { Lab } from "./pages/lab.ts";
import { Reader, scenesOf } from "./pages/reader.ts";
import { axeViolations } from "./pages/scan.ts";

const valley = (page: Page) => page.locator('[data-illustration="two-generals/valley"]');
const road = (page: Page) => valley(page).getByRole("button", { name: /^Link from Alice to Bob/ });

/** Opens the first exercise at the moment when Bob's ack is on the road. */
async function openAmbush(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/two-generals?scene=1.exercise");
  await expect(road(page)).toBeVisible();
  await page.evaluate(() => window.netsplit.seek(1_700_000));
  await expect(valley(page)).toContainText("ack 1");
}

async function expectAmbush(page: Page): Promise<void> {
  await expect(valley(page)).toContainText("ack 1 captured");
  await page.evaluate(() => window.netsplit.play());
  await expect(new Reader(page).caption).toHaveText("Solved!");
  await expect(valley(page)).toHaveAccessibleName("Bob attacks alone, and that army is wiped out.");
}

test("a message neither hides a link's icon nor takes its click", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  // This exercise opens with three messages halfway along their links.
  await page.goto("./#/agents?scene=1.exercise");
  const link = page.locator('#stage [data-subject^="link"][role=button]').first();
  const message = page.locator('#stage [data-subject^="message"]').first();
  await expect(link).toBeVisible();
  await expect(message).toHaveCSS("pointer-events", "none");
  const [button, label] = [(await link.boundingBox())!, (await message.boundingBox())!];
  // The icon fills the middle of the button.
  expect(label.x + label.width).toBeLessThan(button.x + 0.15 * button.width);
  await link.click();
  await expect(new Reader(page).text).toContainText("You cut the link");
});

test("a click on a link's line cuts that link, and a click beside it does nothing", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/agents?scene=1.exercise");
  const clickBelowLine = async (agent: string, distance: number): Promise<void> => {
    const { x, y } = await page
      .locator(`#stage g:has(> [data-subject="link c1 ${agent}"][role=button]) > polyline`)
      .evaluate((line: SVGPolylineElement) => {
        const point = line.getPointAtLength(0.8 * line.getTotalLength());
        const onScreen = point.matrixTransform(line.getScreenCTM()!);
        return { x: onScreen.x, y: onScreen.y };
      });
    await page.mouse.click(x, y + distance);
  };
  // The clicks are near different links, so the first one would show up as a second cut.
  await clickBelowLine("b1", 24);
  await clickBelowLine("a1", 3);
  await expect(page.locator('#stage [data-subject="link c1 a1"] circle[r="11"]')).toBeVisible();
  const cuts = new Reader(page).text.getByText("You cut the link");
  await expect(cuts).toHaveCount(1);
});

test("a leader gets no votes across a partition that its followers haven't noticed", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/leader-election?scene=8.5");
  await new Reader(page).waitForBeat("With a four-to-two split, only P4’s side can pay.");
  await page.evaluate(() => window.netsplit.seek(2_420_000));
  await expect(lab.picture).toContainText("1 vote, needs 4");
  await expect(lab.picture).toContainText("P6 can’t pay");
  expect(await findIllustrationProblems(page)).toEqual([]);
});

test("a click in the picture makes a move", async ({ page }) => {
  const lab = new Lab(page);
  await openAmbush(page);
  expect(await axeViolations(page)).toEqual([]);
  await road(page).click();
  await expectAmbush(page);
  expect(lab.consoleErrors).toEqual([]);
});

test("labels are measured again if the web font arrives after the picture", async ({ page }) => {
  const chipWidths = () =>
    valley(page)
      .locator("rect:has(+ text)")
      .evaluateAll((all) => all.map((chip) => chip.getAttribute("width")));
  let sendFonts = (): void => undefined;
  const fontsSent = new Promise<void>((resolve) => (sendFonts = resolve));
  await page.route(/\.woff2$/, (route) => fontsSent.then(() => route.continue()));
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/two-generals?scene=1.exercise", { waitUntil: "commit" });
  await expect(road(page)).toBeVisible();
  const inSystemFont = await chipWidths();
  sendFonts();
  await expect.poll(chipWidths).not.toEqual(inSystemFont);
});

for (const key of ["Enter", "Space"])
  test(`${key} makes a move in the picture`, async ({ page }) => {
    await openAmbush(page);
    await road(page).focus();
    await page.keyboard.press(key);
    await expectAmbush(page);
  });

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test("a tap in the picture makes a move", async ({ page }) => {
    await openAmbush(page);
    await road(page).tap();
    await expectAmbush(page);
  });
});

test("a role-play hides what the learner can't know, and takes a choice from the picture", async ({
  page,
}) => {
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/two-generals?scene=3.exercise");
  await expect(reader.button("Stay in camp")).toBeVisible();
  await expect(valley(page)).toContainText("ack 1 lost?");
  await expect(valley(page)).not.toContainText("plan lost?");
  await reader.button("Stay in camp").click();
  await expect(valley(page)).toContainText("plan lost?");
  for (const name of ["Continue", "March", "Continue", "March, like before", "Continue"])
    await page.getByRole("group", { name: "Choices" }).getByRole("button", { name }).click();
  await valley(page).getByRole("button", { name: "Choose Alice" }).click();
  await expect(reader.caption).toContainText("She sends the last message now");
});

test("the opening card lights up its cast in the picture", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/two-generals");
  await expect(valley(page)).toBeVisible();
  const glow = valley(page).locator("[data-introduced]");
  await new Reader(page).text.getByText("are the generals").hover();
  await expect(glow.first()).toBeVisible();
  await new Reader(page).text.getByText("carry notes along the road").hover();
  await expect(glow).toHaveCount(0);
});

test.describe("without the service worker", () => {
  test.use({ serviceWorkers: "block" });

  test("a lesson's picture doesn't stay on the stage while another lesson loads", async ({
    page,
  }) => {
    const picture = page.locator("#stage [data-illustration]");
    let release = (): void => undefined;
    const held = new Promise<void>((resolve) => (release = resolve));
    await page.route("**/assets/scenario-caching-*.js", (route) =>
      held.then(() => route.continue()),
    );
    await page.goto("./#/microservices?scene=1.1");
    await expect(picture).toBeVisible();
    await page.evaluate(() => void (location.hash = "#/caching?scene=1.1"));
    await expect(page.getByRole("heading", { level: 1 })).toContainText("Caching");
    await expect(picture).toHaveCount(0);
    release();
    await expect(picture).toBeVisible();
  });

  test("a picture that is slow to arrive says that it's loading", async ({ page }) => {
    await page.route("**/assets/illustration-kit-*.js", () => undefined);
    await page.goto("./#/microservices?scene=1.1", { waitUntil: "commit" });
    await expect(page.locator("#stage").getByText("Loading…")).toBeVisible();
  });

  test("the previous picture is veiled while the next scene's run is slow to open", async ({
    page,
  }) => {
    const loading = page.locator("#stage").getByText("Loading…");
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto("./#/caching?scene=1.1");
    await expect(page.locator("#stage [data-illustration]")).toBeVisible();
    await expect(new Reader(page).caption).toHaveAttribute("aria-busy", "false");
    await expect(loading).toHaveCount(0);
    const release = await page.evaluateHandle(() => {
      const post = Reflect.get(Worker.prototype, "postMessage") as (message: unknown) => void;
      const held: (() => void)[] = [];
      Worker.prototype.postMessage = function (message: unknown) {
        held.push(() => post.call(this, message));
      };
      location.hash = "#/caching?scene=2.1";
      return () => {
        Worker.prototype.postMessage = post;
        for (const send of held) send();
      };
    });
    await expect(loading).toBeVisible();
    await release.evaluate((run) => run());
    await expect(loading).toHaveCount(0);
  });

  for (const position of ["two-generals?scene=1.1", "two-phase-commit?scene=final"])
    test(`on a phone, the text of ${position} doesn't move when its picture arrives`, async ({
      page,
    }) => {
      const [simulator, drawings] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
      await page.route("**/assets/simulation.worker-*.js", (route) =>
        simulator.promise.then(() => route.continue()),
      );
      await page.route("**/assets/illustration-kit-*.js", (route) =>
        drawings.promise.then(() => route.continue()),
      );
      const textTopWith = async (selector: string) => {
        await expect(page.locator("#stage").locator(selector)).toBeVisible();
        return (await new Reader(page).text.boundingBox())!.y;
      };
      await page.setViewportSize({ width: 390, height: 844 });
      await page.goto(`./#/${position}`, { waitUntil: "commit" });
      const before = await textTopWith("[data-awaits-picture]");
      simulator.resolve();
      expect(await textTopWith("[data-loading-figure=picture]")).toBe(before);
      drawings.resolve();
      expect(await textTopWith("[data-illustration]")).toBe(before);
    });

  test("a lost emblem is hidden, and comes back by itself", async ({ page }) => {
    await page.route("**/emblems/*", (route) => route.abort());
    await page.goto("./#/raft-replication");
    const emblem = page.locator("[data-illustration] image").first();
    await expect(emblem).toHaveCSS("visibility", "hidden");
    await page.unrouteAll();
    await expect(async () => {
      await page.evaluate(() => dispatchEvent(new Event("online")));
      await expect(emblem).toHaveCSS("visibility", "visible", { timeout: 500 });
    }).toPass();
  });
});

test("a handout has the illustrations", async ({ page }) => {
  await page.goto("./#/teach/handouts");
  await page.getByRole("link", { name: "Two generals" }).click();
  await expect(page.getByRole("button", { name: "Print" })).toBeEnabled({ timeout: 90_000 });
  await expect(page.locator("main").locator(valley(page)).first()).toBeVisible();
});

test("the measurement notices text that is small, cut off, overlapped, covered, or crossed", async ({
  page,
}) => {
  await page.setContent(`<svg data-illustration="test" width="300" height="200" font-size="14">
    <text x="10" y="20" font-size="9">small</text><text x="280" y="20">outside</text>
    <text x="10" y="60">under</text><text x="20" y="60">over</text>
    <text x="10" y="100">hidden</text><rect x="0" y="85" width="40" height="20" />
    <path d="M30 120 V150" stroke="black" stroke-width="4" /><text x="10" y="140">crossed</text>
    <path d="M30 160 V190" stroke="black" /><rect y="160" width="90" height="30" fill="white" />
    <text x="10" y="180">backed</text></svg>`);
  expect(await findIllustrationProblems(page)).toEqual([
    "test: the font is 9 px",
    "test: “outside” is cut off",
    "test: “under” overlaps “over”",
    "test: “hidden” is covered",
    "test: “crossed” is crossed by a line",
  ]);
});

test("a message moves on every frame, and doesn't trail behind its place", async ({ page }) => {
  await page.clock.install();
  await page.goto("./#/agents?scene=1.exercise");
  await expect(page.locator('#stage [data-subject^="link"][role=button]').first()).toBeVisible();
  const message = page.locator('#stage g:has(> [data-subject^="message"])').first();
  const place = () => message.evaluate((group) => group.style.transform);
  await page.clock.pauseAt(Date.now() + 600_000);
  await page.evaluate(() => window.netsplit.play());
  await page.clock.runFor(32);
  // These frames take less time altogether than the panels wait between two updates.
  for (let frame = 0; frame < 6; frame++) {
    await page.evaluate(() => window.netsplit.ready);
    const before = await place();
    await page.clock.runFor(16);
    await expect.poll(place).not.toBe(before);
  }
  await expect(message).toHaveCSS("transition-duration", /^0s/);
});

test("a child's exercise shows no times", async ({ page }) => {
  await openAmbush(page);
  await expect(page.getByRole("timer")).toBeVisible();
  await new Reader(page).setLevel("Like I’m five");
  await expect(new Reader(page).text).toContainText("Make a storm!");
  await expect(page.getByRole("slider", { name: "Time" })).toBeVisible();
  await expect(page.getByRole("timer")).toHaveCount(0);
});

test("a picture's description keeps other nodes' data secret between a role-play's decisions", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/quorum?scene=8.exercise");
  await new Reader(page).playRole(scenesOf("quorum").scenes[7]!.rolePlay!, async (step) => {
    if (!step.endsWith("decision 4")) await expect(lab.picture).not.toHaveAccessibleName(/C has/);
  });
  await expect(lab.picture).toHaveAccessibleName(/C has/);
});

for (const [address, button, outcome, undo] of [
  ["blockchain?scene=7.3", "Publish", "no reward", "Rewind"],
  ["caching?scene=9.6", "Crash the caches", "Write lost!", "Rewind"],
  ["sharding?scene=6.2", "Crash D", "I’m missing 2!", "Restart D"],
  ["sharding?scene=7.1", "Pour together", "5.3", "Put it back"],
] as const)
  test(`“${button}” shows its outcome in the picture, and “${undo}” undoes it`, async ({
    page,
  }) => {
    const stage = page.locator("#stage");
    await page.goto(`./#/${address}`);
    await stage.getByRole("button", { name: button }).click();
    await expect(stage.getByText(outcome, { exact: true })).toBeVisible();
    await stage.getByRole("button", { name: undo }).click();
    await expect(stage.getByText(outcome, { exact: true })).toHaveCount(0);
  });

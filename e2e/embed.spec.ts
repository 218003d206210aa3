import { expect, test, type Frame, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { scenesOf } from "./pages/reader.ts";
import { axeViolations } from "./pages/scan.ts";
import { visit } from "./pages/visit.ts";

const RUN = "scenario raft-election\nseed 7\nat 3s crash n2\nuntil 4s\n";

/** Returns the example page's iframe, which contains the lab. */
async function labFrame(page: Page): Promise<Frame> {
  const frame = await (await page.locator("iframe").elementHandle())!.contentFrame();
  await frame!.waitForFunction(() => window.netsplit);
  await frame!.evaluate(() => window.netsplit.ready);
  return frame!;
}

/** Posts a message from the host page to the iframe, and waits for the response with the same ID. */
async function sendToFrame(page: Page, message: object): Promise<unknown> {
  return await page.evaluate(
    async (sent) =>
      await new Promise((resolve) => {
        const id = `test ${Math.random()}`;
        const onMessage = ({ data }: MessageEvent): void => {
          if (data.id !== id) return;
          removeEventListener("message", onMessage);
          resolve(data);
        };
        addEventListener("message", onMessage);
        document
          .querySelector("iframe")!
          .contentWindow!.postMessage({ netsplit: 1, id, ...sent }, "*");
      }),
    message,
  );
}

test.describe("a page that embeds the lab", () => {
  test("crashes the leader, heals the network, and shows the iframe's events @fast", async ({
    page,
  }) => {
    const lab = new Lab(page);
    await page.goto("./embed/");
    const frame = await labFrame(page);
    const state = async () => await frame.evaluate(() => window.netsplit.state());
    await expect(lab.button("Crash the leader")).toBeEnabled();
    await frame.evaluate(() => window.netsplit.pause());
    await sendToFrame(page, { call: "seek", args: [6_000_000] });
    await expect(page.locator("#time")).toHaveText("6.000 s");
    const leader = (await state()).nodes.find(({ role }) => role === "leader")!.id;
    await lab.button("Crash the leader").click();
    const row = page.getByRole("row").filter({ hasText: leader });
    await expect(row).toContainText("crashed");
    expect((await state()).nodes.find(({ id }) => id === leader)!.status).toBe("crashed");
    await expect(page.locator("#hash")).toHaveText((await state()).hash);
    await lab.button("Heal all").click();
    await expect(row).not.toContainText("crashed");
    await lab.button("Play").click();
    await expect.poll(async () => (await state()).playing).toBe(true);
    await lab.button("Pause").click();
    await expect.poll(async () => (await state()).playing).toBe(false);
    await lab.button("Restart").click();
    await expect.poll(async () => (await state()).seed).toBe(7);
    expect(lab.consoleErrors).toEqual([]);
  });

  test("gets a response to every call, and an error message for an invalid one", async ({
    page,
  }) => {
    await page.goto("./embed/");
    const frame = await labFrame(page);
    await expect(page.getByRole("status")).toHaveText("The lab is ready.");
    const state = async () => await frame.evaluate(() => window.netsplit.state());
    expect(await sendToFrame(page, { call: "pause" })).toMatchObject({ ok: true, value: null });
    expect(await sendToFrame(page, { call: "open", args: [RUN] })).toMatchObject({ ok: true });
    expect(await state()).toMatchObject({ seed: 7, time: 4_000_000, playing: false });
    expect(await sendToFrame(page, { call: "state" })).toMatchObject({
      ok: true,
      value: await state(),
    });
    const { event } = await state();
    expect(await sendToFrame(page, { call: "step", args: [-1] })).toMatchObject({ ok: true });
    expect((await state()).event).toBeLessThan(event);
    expect(await sendToFrame(page, { call: "do", args: ["restart n2"] })).toMatchObject({
      ok: true,
    });
    expect(await sendToFrame(page, { call: "history" })).toMatchObject({ ok: true });
    const { hash } = await state();
    const refused = async (message: object): Promise<string> => {
      const answer = (await sendToFrame(page, message)) as { ok: boolean; error: string };
      expect(answer.ok).toBe(false);
      return answer.error;
    };
    expect(await refused({ call: "do", args: ["crash n9"] })).toMatch(/no node “n9”/);
    expect(await refused({ call: "open", args: ["scenario nowhere"] })).toMatch(/no scenario/);
    expect(await refused({ call: "open", args: ["hello"] })).toMatch(/scenario/);
    expect(await refused({ call: "seek", args: ["soon"] })).toMatch(/“seek” must be/);
    expect(await refused({ call: "eval", args: ["1"] })).toMatch(/no call “eval”; known: do/);
    expect(await refused({ netsplit: 3, call: "state" })).toMatch(/version 1/);
    expect((await state()).hash).toBe(hash);
    expect((await state()).scenario).toBe("raft-election");
  });

  test("receives frame events at a limited rate, including the last one", async ({ page }) => {
    await page.goto("./embed/");
    const frame = await labFrame(page);
    await expect(page.getByRole("status")).toHaveText("The lab is ready.");
    await sendToFrame(page, { call: "pause" });
    const received = await page.evaluate(async () => {
      let events = 0;
      const began = performance.now();
      addEventListener("message", ({ data }) => {
        if (data.event === "frame") events += 1;
      });
      const target = document.querySelector("iframe")!.contentWindow!;
      for (let to = 1; to <= 200; to++)
        target.postMessage({ netsplit: 1, id: to, call: "step", args: [1] }, "*");
      await new Promise<void>((resolve) =>
        addEventListener("message", ({ data }) => {
          if (data.id === 200) resolve();
        }),
      );
      return { events, most: (performance.now() - began) / 50 + 2 };
    });
    expect(received.events).toBeGreaterThan(0);
    expect(received.events).toBeLessThanOrEqual(received.most);
    const { time } = await frame.evaluate(() => window.netsplit.state());
    await expect(page.locator("#time")).toHaveText(`${(time / 1_000_000).toFixed(3)} s`);
  });

  test("sends key presses only to the focused window", async ({ page }) => {
    await page.goto("./embed/");
    const frame = await labFrame(page);
    await expect(page.getByRole("status")).toHaveText("The lab is ready.");
    await sendToFrame(page, { call: "pause" });
    const { hash } = await frame.evaluate(() => window.netsplit.state());
    await page.keyboard.press("Space");
    await page.keyboard.press("h");
    const state = async () => await frame.evaluate(() => window.netsplit.state());
    expect(await state()).toMatchObject({ hash, playing: false });
    await page
      .frameLocator("iframe")
      .locator("#stage")
      .click({ position: { x: 20, y: 60 } });
    await page.keyboard.press("Space");
    await expect.poll(async () => (await state()).playing).toBe(true);
  });

  test("has no accessibility violations", async ({ page }) => {
    test.slow();
    await page.goto("./embed/");
    await labFrame(page);
    await expect(page.getByRole("status")).toHaveText("The lab is ready.");
    expect(await axeViolations(page, { frames: true })).toEqual([]);
  });
});

test("messages that don't come from the embedding page are ignored", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  const { hash } = await lab.state();
  await page.evaluate(() => postMessage({ netsplit: 1, id: 1, call: "do", args: ["crash n1"] }));
  await page.evaluate(() => window.netsplit.seek(0));
  expect((await lab.state()).hash).toBe(hash);
});

test.describe("in an iframe", () => {
  for (const [width, height] of [
    [320, 240],
    [480, 360],
    [960, 540],
  ] as const) {
    test(`at ${width} × ${height}, the canvas, caption, and playback bar all fit`, async ({
      page,
    }) => {
      const lab = new Lab(page);
      await page.setViewportSize({ width, height });
      await page.goto("./#/raft-election?embed=1&play=0");
      await lab.ready("raft-election");
      expect((await lab.state()).playing).toBe(false);
      await lab.goTo(6);
      await expect(page.getByRole("banner")).toHaveCount(0);
      await expect(page.getByRole("tab")).toHaveCount(0);
      const boxes = await Promise.all(
        [
          page.locator("#stage"),
          lab.caption,
          page.getByRole("region", { name: "Playback controls" }),
          page.getByRole("link", { name: /Open in Netsplit/ }),
        ].map(async (part) => (await part.boundingBox())!),
      );
      for (const box of boxes) {
        expect(box.x).toBeGreaterThanOrEqual(0);
        expect(box.x + box.width).toBeLessThanOrEqual(width + 0.5);
        expect(box.y + box.height).toBeLessThanOrEqual(height + 0.5);
      }
      const [stage, caption, playbackBar] = boxes;
      expect(stage!.height).toBeGreaterThan(height * 0.5);
      expect(caption!.y).toBeGreaterThanOrEqual(stage!.y + stage!.height - 1);
      expect(playbackBar!.y).toBeGreaterThanOrEqual(caption!.y + caption!.height - 1);
      await lab.play();
      await expect.poll(async () => (await lab.state()).playing).toBe(true);
      expect(lab.consoleErrors).toEqual([]);
    });
  }

  test("the theme follows the embedding page's request, or else the user's preference", async ({
    page,
  }) => {
    await page.emulateMedia({ colorScheme: "light" });
    const paper = async () =>
      await page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
    const lab = new Lab(page);
    await page.goto("./#/cap?embed=1&theme=dark&play=0");
    await lab.ready("cap");
    expect(await paper()).toBe("rgb(15, 19, 24)");
    expect(await page.evaluate(() => localStorage.getItem("netsplit.theme"))).toBeNull();
    await visit(page, "#/cap?embed=1&play=0");
    await expect.poll(paper).toBe("rgb(247, 245, 240)");
  });

  test("the link opens the full page with the same run", async ({ page }) => {
    const lab = new Lab(page);
    await page.goto("./#/raft-election?embed=1&play=0");
    await lab.ready("raft-election");
    await lab.goTo(5);
    await page.evaluate(() => window.netsplit.do("partition n1 n2 | n3 n4 n5"));
    await lab.goTo(7.5);
    const { hash } = await lab.state();
    const opened = page.waitForEvent("popup");
    await page.getByRole("link", { name: /Open in Netsplit/ }).click();
    const whole = new Lab(await opened);
    await whole.page.waitForURL(/run=/);
    await whole.ready("raft-election");
    await expect.poll(async () => (await whole.state()).time).toBe(7_500_000);
    expect((await whole.state()).hash).toBe(hash);
    await expect(whole.page.locator("#root").getByRole("banner")).toBeVisible();
  });

  test("a shared run plays from the start if the embedding page asks for that", async ({
    page,
  }) => {
    const lab = new Lab(page);
    await lab.open("raft-election");
    await page.evaluate((run) => window.netsplit.open(run), RUN);
    const { hash } = await lab.state();
    const run = /run=([\w-]+)/.exec(page.url())![1]!;
    await page.goto("about:blank");
    await visit(page, `#/raft-election?run=${run}&embed=1&play=1`);
    await lab.ready("raft-election");
    expect((await lab.state()).playing).toBe(true);
    await lab.pause();
    await lab.goTo(4);
    expect((await lab.state()).hash).toBe(hash);
  });
});

test("an embedded lesson opens at a scene, and posts answers and completions to its host page", async ({
  page,
  baseURL,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./embed/");
  await page.evaluate((src) => {
    document.body.innerHTML = `<iframe title="Lesson" width="900" height="600" src="${src}"></iframe><ol></ol>`;
    addEventListener("message", ({ data, source }) => {
      if (data.event === "ready")
        (source as Window).postMessage(
          { netsplit: 1, call: "on", args: ["answer", "complete"] },
          "*",
        );
      else
        document.querySelector("ol")!.appendChild(document.createElement("li")).textContent =
          JSON.stringify(data);
    });
  }, `${baseURL}#/quorum?embed=1&scene=1.3q`);
  const messages = page.getByRole("listitem");
  const frame = page.frameLocator("iframe");
  await expect(messages).toHaveText([/"ok":true/]);
  await expect(frame.getByRole("button", { name: "Present" })).toHaveCount(0);
  const question = scenesOf("quorum").scenes[0]!.parts.find((part) => part.type === "question")!;
  const choices = frame.getByRole("complementary").getByRole("listitem").getByRole("button");
  for (const isCorrect of [false, true])
    await choices.nth(question.answers.findIndex(({ right }) => right === isCorrect)).click();
  await frame.getByRole("button", { name: "Next" }).click();
  await expect(messages).toHaveCount(4);
  const scene = { lesson: "quorum", title: "Quorums", scene: 1 };
  expect((await messages.allTextContents()).slice(1).map((text) => JSON.parse(text))).toMatchObject(
    [
      { event: "answer", value: { ...scene, step: "1.3q", correct: false } },
      { event: "answer", value: { ...scene, step: "1.3q", correct: true } },
      { event: "complete", value: { ...scene, what: "scene" } },
    ],
  );
  await expect.poll(() => page.frames()[1]!.url()).toContain("?scene=2.1&embed=1");
});

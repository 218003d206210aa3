/** The main user flows, and the hash of every lesson and example, in the browsers that Playwright doesn't drive. */
import type { PreviewServer } from "vite";
import { afterAll, afterEach, assert, beforeAll, describe, expect, test } from "vitest";
import { pack } from "../../src/ui/store/link.ts";
import { linkTo } from "../../src/ui/store/routes.ts";
import { formatPosition } from "../../src/ui/store/scene-positions.ts";
import { installedOtherBrowsers } from "../../tools/scripts/other-browsers.mjs";
import { readLessonFile } from "../../tools/vite/lessons.ts";
import { LESSONS } from "../pages/lessons.ts";
import type { Driver } from "./driver.ts";
import { startFirefox } from "./firefox.ts";
import { PROGRAM, referenceFor, RUNS } from "./runs.ts";
import { serveSite } from "./site.ts";
import { Tab } from "./tab.ts";
import { startWebKit } from "./webkit.ts";

const START = { Firefox: startFirefox, WebKit: startWebKit };
const CAP = readLessonFile("src/lessons/cap/lesson.md");
const CAPTION = 'main [role="status"]';
const EXPLANATION = '[aria-label="Explanation"]';
const PLAYBACK = '[aria-label="Playback controls"] button';
const node = (id: string): string => `[data-node="${id}"]`;

const STALE_READ = `{:process 0 :type :invoke :f :write :value 1}
{:process 0 :type :ok :f :write :value 1}
{:process 1 :type :invoke :f :read}
{:process 1 :type :ok :f :read :value nil}`;

/** Runs in the page. Returns whether the first canvas has more colors than an empty background. */
function hasDrawing(): boolean {
  const canvas = document.querySelector("canvas")!;
  const { data } = canvas.getContext("2d")!.getImageData(0, 0, canvas.width, canvas.height);
  return new Set(new Uint32Array(data.buffer)).size > 100;
}

/** Runs in the page. Returns how far the main region scrolls sideways, in CSS pixels. */
function sidewaysOverflow(): number {
  const main = document.querySelector("main")!;
  return main.scrollWidth - main.clientWidth;
}

let server: PreviewServer;
beforeAll(async () => {
  server = await serveSite();
});
afterAll(() => server.close());

describe.each(installedOtherBrowsers())("$name", ({ name, path }) => {
  let driver: Driver;
  let tab: Tab;
  beforeAll(async () => {
    driver = await START[name](path);
    tab = new Tab(name, driver, server.resolvedUrls!.local[0]!);
  });
  afterAll(() => driver?.close());
  afterEach(async ({ task }) => {
    if (task.result?.state === "fail") await tab.capture(`failed ${task.name}`);
    await tab.run(() => localStorage.clear());
    assert.deepEqual(await tab.takeErrors(), [], "The page should have no errors.");
  });

  const statusOf = async (id: string) =>
    (await tab.state()).nodes.find((candidate) => candidate.id === id)?.status;
  const time = async () => (await tab.state()).time;

  describe("flows", () => {
    test("the tests notice console errors and uncaught exceptions", async () => {
      await tab.open("#/glossary");
      await tab.run(() => {
        console.error("planted");
        reportError(new Error("planted too"));
      });
      expect(await tab.takeErrors()).toEqual(["planted", expect.any(String)]);
    });

    test("the home page lists every lesson, and a click opens one that plays", async () => {
      await tab.open("#/");
      await expect.poll(() => tab.text(node("c1"))).toMatch(/[1-9]\d* served/);
      await expect.poll(() => tab.run(hasDrawing)).toBe(true);
      await tab.capture("home");
      await tab.box("main a", "Design your own system");
      await tab.capture("home, further down");
      expect(await tab.run(sidewaysOverflow)).toBe(0);
      await tab.click("label", "Map");
      await tab.box('[data-lesson="cap"]');
      expect(await tab.run(() => document.querySelectorAll("[data-lesson]").length)).toBe(
        LESSONS.length,
      );
      await tab.capture("lesson map");
      await tab.click('[data-lesson="cap"]');
      await tab.box(node("n1"));
      await tab.click("main button", "Start");
      await expect
        .poll(() => tab.text(`${CAPTION}[aria-busy="false"]`))
        .toContain("The write succeeds.");
      expect(await time()).toBe(1_650_000);
      await tab.capture("lesson");
    });

    test("a learner answers a question and solves an exercise", async () => {
      const part = CAP.scenes[0]!.parts.findIndex(({ type }) => type === "question");
      await tab.open(`#/cap?scene=${formatPosition(CAP, { scene: 0, part })}`);
      await tab.click(`${EXPLANATION} ol button`, "2");
      await expect.poll(() => tab.text(EXPLANATION)).toContain("Wrong answer");
      await tab.press("3");
      await expect.poll(() => tab.text(EXPLANATION)).toContain("Correct");
      await tab.capture("question");
      await tab.click("main button", "Next");
      await tab.click("button", "Your turn");
      await tab.box("main button", "Back to lesson");
      // Playing cancels the exercise's countdown, so the test doesn't depend on the machine's speed.
      await tab.run(() => window.netsplit.play());
      await tab.goTo(1);
      await tab.run(() => window.netsplit.do("crash c1"));
      await expect.poll(() => tab.text(CAPTION)).toContain("Crashing the client doesn’t count.");
      await tab.click("main button", "Rewind");
      await expect.poll(() => statusOf("c1")).toBe("up");
      await tab.run(() => window.netsplit.play());
      await tab.goTo(1);
      await tab.click('[aria-label="A: crash"]');
      await expect.poll(() => statusOf("n1")).toBe("crashed");
      await tab.goTo(60);
      await expect.poll(() => tab.text(CAPTION)).toContain("Solved!");
    });

    test("in the lab, a user crashes a node, cuts a link, draws a partition, and rewinds", async () => {
      await tab.open("#/cap/lab");
      await expect.poll(time).toBeGreaterThan(0);
      await tab.click(PLAYBACK, "Pause");
      await expect.poll(async () => (await tab.state()).playing).toBe(false);
      await tab.goTo(2);
      await tab.click(node("n3"));
      await expect.poll(() => statusOf("n3")).toBe("crashed");
      await expect.poll(() => tab.text('[aria-label="Right now"]')).toContain("C is down");
      await tab.click('[data-link="n1-n2"]');
      await expect.poll(() => tab.text('[data-link="n1-n2"]')).toMatch(/cut$/);

      const stage = await tab.box('[aria-label="Canvas"]');
      const [server, client] = [await tab.box(node("n5")), await tab.box(node("c2"))];
      const x = (server.x + server.width / 2 + client.x + client.width / 2) / 2;
      await tab.drag([0.98, 0.7, 0.4, 0.02].map((y) => ({ x, y: stage.y + y * stage.height })));
      await expect.poll(() => tab.text('[data-link*="c2"]')).toMatch(/cut|partition/);
      await tab.goTo(4);
      await tab.click("button", "More tools");
      await tab.click('span[role="button"]', "majority");
      await tab.box(":popover-open a", "In the glossary");
      await tab.capture("lab");

      const timeline = await tab.box('[aria-label="Time"]');
      const y = timeline.y + timeline.height / 2;
      await tab.drag(
        [0.7, 0.2, 0.01].map((part) => ({ x: timeline.x + part * timeline.width, y })),
      );
      await expect.poll(() => statusOf("n3")).toBe("up");
      expect(await time()).toBeLessThan(2_000_000);

      await tab.click(node("n1"), "", "right");
      await tab.box('[role="menuitem"]', "Crash");
      await tab.capture("menu");
    });

    test("a shared link replays the same run", async () => {
      await tab.open("#/raft-election/lab");
      await tab.goTo(3);
      await tab.run(() => window.netsplit.do("partition n1 n2 | n3 n4 n5"));
      await tab.goTo(6);
      const { hash } = await tab.state();
      await tab.click("button", "Share");
      await expect.poll(() => tab.text("dialog[open]")).toContain("Copied.");
      await tab.capture("share");
      await tab.open(
        await tab.run(() => document.querySelector<HTMLInputElement>("dialog[open] input")!.value),
      );
      expect(await tab.state()).toMatchObject({ scenario: "raft-election", time: 6_000_000, hash });
    });

    test("a design built in the Sandbox serves requests, and survives a reload", async () => {
      await tab.open("#/sandbox");
      await tab.click("button", "New design");
      for (const kind of ["Load balancer", "Service", "SQL database"])
        await tab.click("button", `Add ${kind}`);
      await tab.box(node("db.1"));
      await tab.goTo((await time()) / 1_000_000 + 6);
      await expect.poll(() => tab.text('dl[aria-label="Metrics"]')).toMatch(/[1-9]\d+\/s/);
      await tab.capture("sandbox");
      await tab.click("button", "Examples");
      await tab.box("dialog[open] a", "Load-balanced web app");
      await tab.capture("examples");
      await expect
        .poll(() => tab.run(() => localStorage.getItem("netsplit.design.own")))
        .toContain("wire api db");
      const { nodes } = await tab.state();
      await tab.open("#/sandbox");
      expect((await tab.state()).nodes.map(({ id }) => id)).toEqual(nodes.map(({ id }) => id));
    });

    test("the checker finds the stale read in a pasted history", async () => {
      await tab.open("#/check");
      await tab.click("textarea");
      await tab.run((text) => document.execCommand("insertText", false, text), STALE_READ);
      await expect.poll(() => tab.text("main")).toContain("2 operations from 2 processes");
      await tab.click("main button", "Check");
      await expect.poll(() => tab.text('[aria-label="Result"]')).toContain("not linearizable");
      await tab.capture("checker");
    });
  });

  describe("gets the same hash as Node", () => {
    // An embedded run has the least to draw.
    beforeAll(() => tab.open("#/cap?embed=1&play=0"));

    test.each([...RUNS])("for %s", async (_, opening) => {
      const { script, result } = await referenceFor(opening);
      expect(result.event, "The run should have events.").toBeGreaterThan(0);
      const state = await tab.run(async (text) => {
        await window.netsplit.open(text);
        return window.netsplit.state();
      }, script);
      expect(state).toMatchObject(result);
    });

    test("for a Workshop program", async () => {
      const { script, result } = await referenceFor(PROGRAM);
      await tab.open(linkTo("workshop", await pack(script)));
      await tab.click("button", "Run the shared code");
      await expect.poll(() => tab.state()).toMatchObject(result);
      await tab.capture("workshop");
    });
  });
});

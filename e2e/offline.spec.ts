import { createReadStream, existsSync, readFileSync, statSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join, normalize } from "node:path";
import { expect, test as base, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";

const TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".woff2": "font/woff2",
  ".webmanifest": "application/manifest+json",
};
const DIST = process.env["E2E_DIST"] ?? "dist";

/** A static server that hosts the build under a subpath and can simulate releasing a new version. */
class Host {
  released = "";
  private server: Server | null = null;

  async open(): Promise<string> {
    this.server = createServer((request, response) => {
      const path = normalize(decodeURIComponent(request.url ?? "/").split("?")[0]!);
      const under = path.replace(/^\/course\/netsplit\//, "/");
      let file = join(DIST, under);
      if (existsSync(file) && statSync(file).isDirectory()) file = join(file, "index.html");
      if (under === path || !existsSync(file)) {
        response.writeHead(404).end();
        return;
      }
      response.writeHead(200, { "content-type": TYPES[extname(file)] ?? "text/plain" });
      // The browser treats any change to the service worker's bytes as a new version.
      if (under === "/sw.js") response.end(readFileSync(file, "utf8") + this.released);
      else createReadStream(file).pipe(response);
    });
    await new Promise<void>((resolve) => this.server!.listen(0, "127.0.0.1", resolve));
    const { port } = this.server.address() as AddressInfo;
    return `http://127.0.0.1:${port}/course/netsplit/`;
  }

  close(): void {
    this.server?.closeAllConnections();
    this.server?.close();
  }
}

const test = base.extend<{ host: Host; site: string }>({
  // oxlint-disable-next-line no-empty-pattern
  host: async ({}, provide) => {
    const host = new Host();
    await provide(host);
    host.close();
  },
  site: async ({ host }, provide) => {
    await provide(await host.open());
  },
});

/** Waits until the service worker has cached everything and controls the page. */
async function waitUntilCached(page: Page): Promise<void> {
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === "activated");
}

test("after one visit, the page opens offline and produces the same run", async ({
  page,
  host,
  site,
}) => {
  const lab = new Lab(page, { offline: true });
  await page.goto(`${site}#/raft-election/lab`);
  await lab.ready("raft-election");
  await lab.pause();
  await lab.goTo(6);
  await page.evaluate(() => window.netsplit.do("partition n1 n2 | n3 n4 n5"));
  await lab.goTo(9);
  const { hash } = await lab.state();
  const link = await page.evaluate(() => location.href);
  await waitUntilCached(page);

  host.close();
  await page.context().setOffline(true);
  await page.goto("about:blank");
  await page.goto(link);
  await lab.ready("raft-election");
  await lab.pause();
  await lab.goTo(6);
  await page.evaluate(() => window.netsplit.do("partition n1 n2 | n3 n4 n5"));
  await lab.goTo(9);
  expect((await lab.state()).hash).toBe(hash);
  await page.getByRole("radio", { name: "Expert" }).check();
  await expect(page.getByRole("heading", { name: "The guarantee" })).toBeVisible();

  // Check that the state machine and sequence diagrams work offline, even though neither was opened while online.
  await lab.inspect(lab.node("n1"));
  await lab.openView("State machine");
  await expect(page.locator("svg .statediagram-state").first()).toBeVisible();
  await lab.tab("Sequence").click();
  await expect(page.locator("svg rect.actor").first()).toBeVisible();

  await page.goto("about:blank");
  await page.goto(`${site}#/quorum?embed=1`);
  await expect(lab.node("n1")).toBeAttached();

  // Check that the CAP lesson works offline, even though it was never opened while online.
  await page.goto(`${site}#/cap/lab`);
  await lab.ready("cap");
  await lab.pause();
  await lab.goTo(0);
  await lab.play();
  await expect.poll(async () => (await lab.state()).time).toBeGreaterThan(100_000);
  await lab.pause();
  for (const key of ["?", "Control+k"]) {
    await page.keyboard.press(key);
    await expect(page.getByRole("dialog")).toBeVisible();
    await page.keyboard.press("Escape");
  }
});

test("an update is offered but never forced, and the run survives it", async ({
  page,
  host,
  site,
}) => {
  const lab = new Lab(page, { offline: true });
  await page.goto(`${site}#/raft-election/lab`);
  await lab.ready("raft-election");
  await lab.pause();
  await waitUntilCached(page);
  const offer = page.getByText("A new version is available");
  await expect(offer).toHaveCount(0);

  host.released = "\n// the next version";
  await lab.goTo(5);
  await page.evaluate(() => window.netsplit.do("crash n3"));
  await lab.goTo(7.5);
  const { hash } = await lab.state();
  await page.evaluate(() => {
    // The page checks for updates when it becomes visible again.
    document.dispatchEvent(new Event("visibilitychange"));
  });
  await expect(offer).toBeVisible();
  expect((await lab.state()).hash).toBe(hash);
  await page.getByRole("button", { name: "Later" }).click();
  await expect(offer).toHaveCount(0);

  await page.reload();
  await lab.ready("raft-election");
  await expect(offer).toBeVisible();
  await lab.pause();
  await lab.goTo(5);
  await page.evaluate(() => window.netsplit.do("crash n3"));
  await lab.goTo(7.5);
  const loaded = page.waitForEvent("load");
  await page.getByRole("button", { name: "Reload" }).click();
  await loaded;
  expect(page.url()).toContain("run=");
  await lab.ready("raft-election");
  await expect.poll(async () => (await lab.state()).time).toBe(7_500_000);
  expect((await lab.state()).hash).toBe(hash);
  await waitUntilCached(page);
  await expect(offer).toHaveCount(0);
  const waiting = await page.evaluate(
    async () => (await navigator.serviceWorker.getRegistration())?.waiting ?? null,
  );
  expect(waiting).toBeNull();
});

test("accepting an update in one window doesn't disturb the run in another", async ({
  page,
  host,
  site,
}) => {
  const lab = new Lab(page, { offline: true });
  await page.goto(`${site}#/raft-election/lab`);
  await lab.ready("raft-election");
  await waitUntilCached(page);
  await lab.pause();
  await lab.goTo(5);
  await page.evaluate(() => window.netsplit.do("crash n3"));
  const before = await lab.state();
  host.released = "\n// the next version";
  const other = new Lab(await page.context().newPage(), { offline: true });
  await other.page.goto(`${site}#/cap/lab`);
  await other.ready("cap");
  const loaded = other.page.waitForEvent("load");
  await other.page.getByRole("button", { name: "Reload" }).click();
  await loaded;
  await other.ready("cap");
  expect(await lab.state()).toEqual(before);
});

test("the install button appears only if the browser supports installing", async ({
  page,
  site,
}) => {
  const lab = new Lab(page, { offline: true });
  await page.goto(`${site}#/cap/lab`);
  await lab.ready("cap");
  await lab.moreTools();
  const button = lab.button("Install app");
  await expect(button).toHaveCount(0);
  const prompted = await page.evaluate(() => {
    const offer = new Event("beforeinstallprompt", { cancelable: true });
    let prompts = 0;
    Object.assign(offer, { prompt: async () => void (prompts += 1) });
    Object.assign(window, { prompts: () => prompts });
    window.dispatchEvent(offer);
    return offer.defaultPrevented;
  });
  expect(prompted).toBe(true);
  await button.click();
  expect(await page.evaluate(() => (window as unknown as { prompts(): number }).prompts())).toBe(1);
  await expect(button).toHaveCount(0);
});

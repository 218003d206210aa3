/**
 * End-to-end tests run against the built page. It's served under a subpath, as on GitHub Pages, so any link that isn't
 * relative fails here.
 */
import { defineConfig, devices } from "@playwright/test";
import { installedBrowser } from "../tools/scripts/browser.mjs";

const executablePath = installedBrowser();

// Each test run picks its own port, so that concurrent runs never test each other's build. Playwright's workers inherit
// it through the environment. The range 20000–29999 avoids the ports that Chromium blocks (such as 5060, 6000, 6667,
// and 10080) and the ephemeral ports, which start at 32768.
const port = (process.env["E2E_PORT"] ??= String(20_000 + (process.pid % 10_000)));
// E2E_DIST selects a build other than `dist`, so that two people on one machine don't overwrite each other's.
const dist = process.env["E2E_DIST"] ?? "dist";
const baseURL = `http://127.0.0.1:${port}/some/sub/path/`;

export default defineConfig({
  testDir: ".",
  fullyParallel: true,
  forbidOnly: !!process.env["CI"],
  retries: 0,
  // A test spends part of its time waiting, so it takes three to keep two cores busy.
  workers: 3,
  // No test depends on how fast the machine is. These timeouts only stop tests that hang, so they are generous.
  timeout: 300_000,
  reporter: [["list"], ["./no-skips.ts"]],
  snapshotPathTemplate: "{testDir}/screenshots/diagrams/{arg}{ext}",
  expect: {
    timeout: 60_000,
    toHaveScreenshot: { maxDiffPixelRatio: 0.01, animations: "disabled" },
  },
  use: {
    baseURL,
    // The preview server would compress every file again for every test.
    extraHTTPHeaders: { "accept-encoding": "identity" },
    // Tracing is off by default, because it adds 10% to the run time and failures include a page snapshot anyway.
    // Traces omit screenshots, which make tests 1.5–3 times slower on two cores without a GPU. DOM snapshots are cheap.
    trace: process.env["E2E_TRACE"]
      ? { mode: "retain-on-failure", screenshots: false, snapshots: true, sources: true }
      : "off",
    launchOptions: {
      ...(executablePath ? { executablePath } : {}),
      args: [
        "--no-sandbox",
        // Use desktop font hinting, because the headless shell has a different default.
        "--font-render-hinting=slight",
        // Without a GPU, software GL is 6–8 times slower than the plain rasterizer.
        "--disable-gpu",
        // A test's page lives for only a few seconds, so compiling ahead of time and top-tier optimization don't pay off.
        "--js-flags=--max-lazy --no-turbofan --min-semi-space-size=32",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
      ],
    },
  },
  // The longest tests run first, so that no worker is left idle at the end.
  projects: [
    {
      name: "lessons",
      use: { ...devices["Desktop Chrome"], viewport: { width: 1440, height: 900 } },
      testMatch: /every-lesson\.spec\.ts$/,
      snapshotPathTemplate: "{testDir}/screenshots/{arg}{ext}",
    },
    { name: "mobile", use: { ...devices["Pixel 7"] }, testMatch: /\.mobile\.spec\.ts$/ },
    {
      name: "desktop",
      use: { ...devices["Desktop Chrome"], viewport: { width: 1440, height: 900 } },
      testIgnore: [/\.mobile\.spec\.ts$/, /every-lesson\.spec\.ts$/],
    },
  ],
  webServer: {
    // The site is built with relative URLs (base "./"), so `--base` only changes the path at which it's served.
    // Without `--bypass-lock`, Vite refuses to start while another preview of the project is running.
    command: `npx vite preview --config e2e/preview.config.ts --base /some/sub/path/ --host 127.0.0.1 --port ${port} --strictPort --bypass-lock --outDir ${dist}`,
    cwd: "..",
    url: baseURL,
    reuseExistingServer: false,
    stdout: "ignore",
  },
});

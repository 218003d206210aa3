/** Builds the page, and runs the unit tests with the same transforms. */
import react from "@vitejs/plugin-react";
import { defineConfig } from "vitest/config";
import { contentSecurityPolicy } from "./tools/vite/content-security-policy.ts";
import { licenses } from "./tools/vite/licenses.ts";
import { noSkips } from "./tools/vite/no-skips.ts";
import { offline } from "./tools/vite/offline.ts";
import { findSizedTests } from "./tools/vite/sized-tests.ts";
import { texts } from "./tools/vite/texts.ts";

const MOCKING = ["src/cli/run.test.ts", "src/ui/store/lesson-player.test.ts"];
const SLOW = "{src,tools}/**/*.slow.test.ts";
const NOT_TESTS = ["tools/template/**", "**/node_modules/**"];

export default defineConfig({
  // Relative: the same files work at /, at /netsplit/ and at /any/sub/path/.
  base: "./",
  // No fallback page: a missing file is a 404 in `vite preview` too, as it is on GitHub Pages.
  appType: "mpa",
  plugins: [
    texts(),
    react({ include: /\.(mdx|[jt]sx?)$/ }),
    contentSecurityPolicy(),
    licenses(),
    offline(),
  ],
  worker: { format: "es" },
  build: {
    target: "es2022",
    // All that the first load needs is one file: forty small ones compress worse, and each is a request.
    rolldownOptions: {
      output: { codeSplitting: { groups: [{ name: "page", tags: ["$initial"] }] } },
    },
    // mermaid's largest lazy chunk is above 500 kB; what counts is checked by tools/scripts/budget.mjs.
    chunkSizeWarningLimit: 1_500,
  },
  test: {
    environment: "node",
    env: { NETSPLIT_TIER: "fast" },
    // A process for each file costs more than most files' tests. Files that replace a module need their own.
    projects: [
      {
        extends: true,
        test: {
          name: "unit",
          isolate: false,
          include: ["src/**/*.test.{ts,tsx}", "tools/**/*.test.ts"],
          exclude: [...NOT_TESTS, ...MOCKING, SLOW],
        },
      },
      { extends: true, test: { name: "isolated", include: MOCKING } },
      {
        extends: true,
        test: {
          name: "slow",
          isolate: false,
          env: { NETSPLIT_TIER: "slow" },
          include: [SLOW, ...findSizedTests()],
          exclude: NOT_TESTS,
        },
      },
    ],
    reporters: ["default", noSkips()],
    // Simulations make much short-lived garbage; in a large young generation it dies before it is copied.
    execArgv: ["--min-semi-space-size=64", "--max-semi-space-size=64"],
    setupFiles: ["tools/vite/property-seed.ts"],
    // Left to itself it keeps one core free for a watcher; here every core may work.
    maxWorkers: "100%",
    // No test is timed; this only ends one that hangs.
    testTimeout: 240_000,
  },
});

/**
 * Runs the test stages in order, starting with the ones that fail fastest. It works in a fresh
 * clone, stops at the first failure, and exits with that stage's code. See docs/testing.md.
 *
 *     npm test                                  the fast tier
 *     npm run test:full                         both tiers, and Firefox and WebKit
 *     npm test -- --tier slow                   only the slow tier
 *     npm test -- --only lint,unit              only these stages
 *     npm test -- --only e2e-slow --shard 1/4   a quarter of a stage's tests
 *     npm test -- --seeds 500                   this many seeds of random faults per lesson
 *     npm test -- --only e2e-slow --minutes 20  as many browser tests as fit
 */
import { ensureBrowser } from "./browser.mjs";
import { checkBudget } from "./budget.mjs";
import { build, ensureBuilt } from "./build.mjs";
import { ensureInstalled, RECORDER } from "./install.mjs";
import { ensureOtherBrowsers, installedOtherBrowsers } from "./other-browsers.mjs";
import { runTool } from "./tool.mjs";
import { badUsage, readOptions } from "./usage.mjs";

/** Installs dependencies, including the recorder's, which the type check needs. */
function install() {
  ensureInstalled();
  ensureInstalled({ folder: RECORDER });
}

/** @param {string} project The Vitest project to run. A leading `!` selects all the others. */
function runUnitTests(project) {
  return runTool("vitest", ["run", `--project=${project}`, ...shardArgs]);
}

/** @param {"--grep" | "--grep-invert"} filter Whether to run the tests tagged `@fast` or the rest. */
function runBrowserTests(filter) {
  ensureBrowser();
  return (
    ensureBuilt("page") ||
    runTool("@playwright/test", [
      "test",
      "--config",
      "e2e",
      filter,
      "@fast",
      ...shardArgs,
      ...limitArgs,
    ])
  );
}

/** @type {string[]} What couldn't be tested. It's repeated at the end, where it can't scroll out of sight. */
const gaps = [];

/** Tests the browsers that are available. A missing one fails the stage only if `--only` asked for the stage. */
function runOtherBrowsers() {
  const missing = ensureOtherBrowsers();
  const config = "e2e/other-browsers/vitest.config.ts";
  const status =
    installedOtherBrowsers().length > 0
      ? ensureBuilt("page") || runTool("vitest", ["run", "--config", config])
      : 0;
  for (const sentence of missing) console.error(`\n!!! ${sentence}`);
  gaps.push(...missing);
  return status || (missing.length > 0 && wanted ? 2 : 0);
}

/** @type {{ name: string, tier: "fast" | "slow" | "full", title: string, run: () => number | void }[]} */
const STAGES = [
  { name: "install", tier: "fast", title: "Install dependencies", run: install },
  { name: "browser", tier: "fast", title: "Find a browser", run: () => ensureBrowser() },
  {
    name: "format",
    tier: "fast",
    title: "Formatting",
    run: () => runTool("oxfmt", ["--check", "."]),
  },
  {
    name: "lint",
    tier: "fast",
    title: "Lint and import rules",
    run: () => runTool("oxlint", ["--type-aware", "--deny-warnings"]),
  },
  {
    name: "types",
    tier: "fast",
    title: "Type check",
    run: () => runTool("typescript", ["-b", ".", "tools/recorder"]),
  },
  { name: "unused", tier: "fast", title: "Unused code", run: () => runTool("knip", []) },
  { name: "unit", tier: "fast", title: "Unit and lesson tests", run: () => runUnitTests("!slow") },
  { name: "build", tier: "fast", title: "Build", run: () => build("page") },
  {
    name: "budget",
    tier: "fast",
    title: "Size of the first load",
    run: () => ensureBuilt("page") || (checkBudget() ? 0 : 1),
  },
  {
    name: "e2e",
    tier: "fast",
    title: "Main user flows in a browser",
    run: () => runBrowserTests("--grep"),
  },
  {
    name: "unit-slow",
    tier: "slow",
    title: "All seeds, statistical tests, and oracle tests",
    run: () => runUnitTests("slow"),
  },
  {
    name: "e2e-slow",
    tier: "slow",
    title: "Every lesson and feature in a browser",
    run: () => runBrowserTests("--grep-invert"),
  },
  { name: "browsers", tier: "full", title: "Firefox and WebKit", run: runOtherBrowsers },
];
const NAMES = STAGES.map(({ name }) => name);
const USAGE = `Usage: npm test -- [--tier fast|slow|full] [--only STAGE,…] [--shard I/N] [--seeds N] [--minutes N]. The stages are ${NAMES.join(", ")}.`;

const {
  tier = "fast",
  only,
  shard,
  seeds,
  minutes,
} = readOptions(["tier", "only", "shard", "seeds", "minutes"], USAGE);
if (!["fast", "slow", "full"].includes(tier)) badUsage(`Unknown tier '${tier}'. ${USAGE}`);
const wanted = only?.split(",");
const unknown = wanted?.find((name) => !NAMES.includes(name));
if (unknown !== undefined) badUsage(`Unknown stage '${unknown}'. ${USAGE}`);
if (shard !== undefined && !/^[1-9]\d*\/[1-9]\d*$/.test(shard))
  badUsage(`--shard must look like 1/4, not '${shard}'. ${USAGE}`);
const shardArgs = shard === undefined ? [] : [`--shard=${shard}`];
if (minutes !== undefined && !/^[1-9]\d*$/.test(minutes))
  badUsage(`--minutes must be a positive integer, not '${minutes}'. ${USAGE}`);
const limitArgs =
  minutes === undefined
    ? []
    : [
        `--global-timeout=${Number(minutes) * 60_000}`,
        "--add-reporter=./tools/scripts/time-limit.ts",
      ];
if (seeds !== undefined) {
  if (!/^[1-9]\d*$/.test(seeds))
    badUsage(`--seeds must be a positive integer, not '${seeds}'. ${USAGE}`);
  process.env["NETSPLIT_SEEDS"] = seeds;
}

/** @param {number} since A value of `performance.now()`. */
const secondsSince = (since) => `${((performance.now() - since) / 1000).toFixed(1)} s`;

const chosen = STAGES.filter((stage) =>
  wanted ? wanted.includes(stage.name) : tier === "full" || tier === stage.tier,
);
// Every stage needs the dependencies, even if the install stage wasn't selected.
if (!chosen.some(({ name }) => name === "install")) install();

const started = performance.now();
for (const { name, title, run } of chosen) {
  console.log(`\n━━ ${title} (${name})`);
  const since = performance.now();
  const status = run() ?? 0;
  const outcome = status !== 0 ? "FAILED" : gaps.length > 0 ? "INCOMPLETE" : "passed";
  console.log(`━━ ${title}: ${outcome} in ${secondsSince(since)}`);
  if (status !== 0) process.exit(status);
}
if (gaps.length === 0)
  console.log(`\nAll ${chosen.length} stages passed in ${secondsSince(started)}.`);
else
  console.error(
    `\nThe tests that ran passed in ${secondsSince(started)}, but:\n${gaps.join("\n")}`,
  );

/**
 * Builds the page, the CLI, or the recorder if its sources have changed. Each build goes into a temporary folder and
 * replaces the previous build only when it's complete, so concurrent commands never see half-written files.
 */
import { existsSync, readdirSync, renameSync, rmSync, statSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./install.mjs";
import { runTool } from "./tool.mjs";

/**
 * Each build target's Vite config and output folder. The modification time of the `entry` file says when the target was
 * last built.
 */
const TARGETS = {
  page: { config: "vite.config.ts", folder: "dist", entry: "index.html" },
  cli: { config: "tools/config/vite.node.config.ts", folder: "dist-cli", entry: "netsplit.js" },
  recorder: {
    config: "tools/recorder/vite.config.ts",
    folder: "tools/recorder/dist",
    entry: "main.js",
  },
};

/** The files and folders that affect a build's output. */
const SOURCES = [
  "src",
  "public",
  "tools/vite",
  "tools/recorder/src",
  "tools/recorder/vite.config.ts",
  "index.html",
  "vite.config.ts",
  "tools/config",
  "package.json",
  "package-lock.json",
];

/**
 * Returns the latest modification time of a file, or of a folder and everything in it. The folder's own time counts
 * because it changes when a file is deleted.
 * @param {string} path
 * @returns {number}
 */
function latestModified(path) {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (!stat) return 0;
  if (!stat.isDirectory()) return stat.mtimeMs;
  return readdirSync(path).reduce(
    (latest, name) => Math.max(latest, latestModified(join(path, name))),
    stat.mtimeMs,
  );
}

/** @param {keyof typeof TARGETS} target */
function isFresh(target) {
  const { folder, entry } = TARGETS[target];
  const built = statSync(join(ROOT, folder, entry), { throwIfNoEntry: false });
  return (
    built !== undefined &&
    SOURCES.every((source) => latestModified(join(ROOT, source)) < built.mtimeMs)
  );
}

/**
 * Replaces the previous build with a finished one. If a concurrent build gets there first, that one is kept.
 * @param {string} fresh
 * @param {string} folder
 */
function replaceBuild(fresh, folder) {
  const old = `${fresh}-old`;
  if (existsSync(folder)) renameSync(folder, old);
  try {
    renameSync(fresh, folder);
  } catch {
    rmSync(fresh, { recursive: true });
  }
  rmSync(old, { recursive: true, force: true });
}

/**
 * Builds a target, even if it's up to date.
 * @param {keyof typeof TARGETS} target
 * @param {{ quiet?: boolean }} [options] With `quiet`, prints only errors, to standard error.
 * @returns {number} Vite's exit code
 */
export function build(target, { quiet = false } = {}) {
  const { config, folder, entry } = TARGETS[target];
  const fresh = `${folder}-${process.pid}`;
  // Use the start of the build as its timestamp, so that a source file edited during the build triggers another build.
  const started = new Date();
  const status = runTool(
    "vite",
    ["build", "--config", config, "--outDir", fresh, "--logLevel", quiet ? "error" : "warn"],
    { stdio: ["ignore", quiet ? 2 : "inherit", "inherit"] },
  );
  if (status !== 0) {
    rmSync(join(ROOT, fresh), { recursive: true, force: true });
    return status;
  }
  utimesSync(join(ROOT, fresh, entry), started, started);
  replaceBuild(join(ROOT, fresh), join(ROOT, folder));
  return 0;
}

/**
 * Builds a target if it's out of date. Returns the exit code, which is 0 if there was nothing to do.
 * @param {keyof typeof TARGETS} target
 * @param {{ quiet?: boolean }} [options]
 */
export function ensureBuilt(target, options) {
  return isFresh(target) ? 0 : build(target, options);
}

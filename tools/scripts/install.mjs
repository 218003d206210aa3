/**
 * Installs what the lock file names, once. A stamp in `node_modules` holds the lock file's hash, so a
 * second run costs nothing and a changed lock file is never missed. Node's built-ins only: this runs
 * before anything is installed.
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = join(dirname(fileURLToPath(import.meta.url)), "..", "..");

/** The recorder has packages of its own, which the page does not need. */
export const RECORDER = join(ROOT, "tools", "recorder");

/**
 * Whether npm's own account of what it put into `node_modules` agrees with the lock file, no matter who ran npm.
 * @param {string} folder
 * @param {string} lock the lock file's text
 */
function matchesLock(folder, lock) {
  const installed = join(folder, "node_modules", ".package-lock.json");
  if (!existsSync(installed)) return false;
  const wanted = JSON.parse(lock).packages;
  const present = JSON.parse(readFileSync(installed, "utf8")).packages;
  return Object.entries(wanted).every(
    ([path, { version, optional, peer }]) =>
      path === "" || present[path]?.version === version || ((optional || peer) && !present[path]),
  );
}

/**
 * @param {{ quiet?: boolean, folder?: string }} [options] quiet: nothing on standard output, a line on
 * standard error; folder: where the lock file is
 */
export function ensureInstalled({ quiet = false, folder = ROOT } = {}) {
  const lock = readFileSync(join(folder, "package-lock.json"), "utf8");
  const hash = createHash("sha256").update(lock).digest("hex");
  const stamp = join(folder, "node_modules", ".netsplit-lock-hash");
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === hash) return;
  if (!matchesLock(folder, lock)) {
    console.error("Installing what package-lock.json names (npm ci)…");
    const { status } = spawnSync("npm", ["ci", "--no-audit", "--no-fund", "--loglevel=error"], {
      cwd: folder,
      stdio: ["ignore", quiet ? "ignore" : "inherit", "inherit"],
      shell: process.platform === "win32",
    });
    if (status !== 0) {
      console.error("npm ci failed: is the package registry reachable? Its own words are above.");
      process.exit(1);
    }
  }
  writeFileSync(stamp, hash);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) ensureInstalled();

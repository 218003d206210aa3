/** Runs an installed tool's script directly, which avoids a shell and npx's startup time. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./install.mjs";

/**
 * Returns the path of a package's executable. Throws if the package isn't installed.
 * @param {string} name The package name. If the package has several executables, the one with this name is preferred.
 */
function executablePath(name) {
  const folder = join(ROOT, "node_modules", name);
  if (!existsSync(folder)) throw new Error(`${name} is not installed.`);
  const { bin } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const path = typeof bin === "string" ? bin : (bin[name] ?? Object.values(bin)[0]);
  return join(folder, path);
}

/**
 * Runs a package's executable, by default from the repository root, and waits for it to exit.
 * @param {string} name
 * @param {string[]} args
 * @param {import("node:child_process").SpawnSyncOptions} [options]
 * @returns {number} its exit code
 */
export function runTool(name, args, options = {}) {
  const { status } = spawnSync(process.execPath, [executablePath(name), ...args], {
    cwd: ROOT,
    stdio: "inherit",
    ...options,
  });
  return status ?? 1;
}

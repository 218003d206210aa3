/**
 * `npm run record -- NAME…` records real clusters (see `tools/recorder/README.md`). It installs and builds first if
 * needed.
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ensureBuilt } from "./build.mjs";
import { ensureInstalled, RECORDER } from "./install.mjs";

ensureInstalled({ quiet: true });
ensureInstalled({ quiet: true, folder: RECORDER });
if (ensureBuilt("recorder", { quiet: true }) !== 0) {
  console.error("The recorder failed to build. See the error above.");
  process.exit(3);
}
await import(pathToFileURL(join(RECORDER, "dist", "main.js")).href);

/**
 * Launches the CLI: `npm run -s netsplit -- <command>`. Installs dependencies and builds first if needed, logging only to
 * standard error so that standard output belongs to the command. Exits with the command's code, or 3 if the build fails.
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ensureBuilt } from "./build.mjs";
import { ensureInstalled, ROOT } from "./install.mjs";

ensureInstalled({ quiet: true });
if (ensureBuilt("cli", { quiet: true }) !== 0) {
  console.error("The CLI failed to build. See the error above.");
  process.exit(3);
}

// npm runs scripts from the repository root, but the user's paths are relative to where they ran npm.
if (process.env["npm_lifecycle_event"] === "netsplit" && process.env["INIT_CWD"]) {
  process.chdir(process.env["INIT_CWD"]);
}
process.setSourceMapsEnabled(true);
await import(pathToFileURL(join(ROOT, "dist-cli", "netsplit.js")).href);

/** `npm run test:external -- DIR` runs other projects' test suites, which are kept outside this repository. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { ensureInstalled } from "./install.mjs";
import { runTool } from "./tool.mjs";
import { badUsage } from "./usage.mjs";

const USAGE = "Usage: npm run test:external -- DIR. docs/testing.md lists what DIR must contain.";
const SUITES = ["linearizability", "quorum/etcd", "raft/confchange", "raft/paper_tables.json"];

const [given, ...extra] = process.argv.slice(2);
if (given === undefined || extra.length > 0) badUsage(USAGE);
// npm runs scripts in the repository root, and INIT_CWD is where the command was typed.
const folder = resolve(process.env["INIT_CWD"] ?? ".", given);
const missing = SUITES.filter((suite) => !existsSync(join(folder, suite)));
if (missing.length > 0) badUsage(`${folder} is missing ${missing.join(", ")}. ${USAGE}`);

ensureInstalled();
process.env["NETSPLIT_CASES"] = folder;
process.exit(runTool("vitest", ["run", "--config", "tools/external/vitest.config.ts"]));

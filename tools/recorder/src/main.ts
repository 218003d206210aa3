/**
 * `npm run record -- [NAME…] [--into FOLDER]`: checks what the scripts need, and runs each in a sandbox.
 * Exit code 0: all are recorded; 1: one failed; 2: bad usage, or something is missing.
 */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { accessSync, constants, mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { unknownWord } from "../../../src/sim/suggest.ts";
import type { Script } from "./script.ts";
import { SCRIPTS } from "./scripts.ts";

const USAGE = "Usage: npm run record -- NAME… [--into FOLDER]";
const TOOLS = ["iproute2", "nftables", "tcpdump"];
const NAMESPACES = ["--net", "--mount", "--pid", "--mount-proc", "--ipc", "--kill-child"];

function refuse(sentence: string): never {
  console.error(sentence);
  process.exit(2);
}

function readArguments() {
  try {
    return parseArgs({ allowPositionals: true, options: { into: { type: "string" } } });
  } catch {
    return refuse(USAGE);
  }
}

function scriptNamed(name: string): Script {
  const names = SCRIPTS.map((script) => script.name);
  return SCRIPTS[names.indexOf(name)] ?? refuse(unknownWord("script", name, names));
}

function checkMachine(scripts: readonly Script[]): void {
  if (process.platform !== "linux" || spawnSync("dpkg-query", ["--version"]).error)
    refuse("Recording needs Linux with Debian's packages, such as Debian 12 in a virtual machine.");
  const missing = [...new Set([...TOOLS, ...scripts.flatMap(({ packages }) => packages)])].filter(
    (name) => !spawnSync("dpkg-query", ["--status", name]).stdout.includes("ok installed"),
  );
  if (missing.length > 0)
    refuse(`Install what is missing first: apt-get install ${missing.join(" ")}`);
  if (process.getuid?.() !== 0 || spawnSync("unshare", [...NAMESPACES, "true"]).status !== 0)
    refuse(
      "Recording makes network namespaces: run it as root, outside an unprivileged container.",
    );
}

/** Makes the folder for a script's file, so that no run is wasted on one that cannot be written. */
function folderFor({ lesson }: Script, into: string | undefined): string {
  const folder =
    into === undefined
      ? resolve(import.meta.dirname, "../../../src/lessons", lesson, "recordings")
      : resolve(process.env["INIT_CWD"] ?? "", into);
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
  } catch {
    refuse(`${folder} is no folder that can be written to; name another with --into.`);
  }
  return folder;
}

/** True if the file was written. */
async function record({ name }: Script, folder: string): Promise<boolean> {
  const sandbox = [process.execPath, join(import.meta.dirname, "sandbox.js")];
  // If this process dies, by Ctrl-C or otherwise, `unshare` is killed, and with it the sandbox.
  const child = spawn(
    "setpriv",
    ["--pdeathsig=KILL", "unshare", ...NAMESPACES, ...sandbox, name, join(folder, `${name}.jsonl`)],
    // No proxy or other setting of the user's reaches the servers.
    {
      stdio: ["ignore", "inherit", "inherit"],
      env: { PATH: process.env["PATH"], LANG: "C.UTF-8" },
    },
  );
  const [code] = await once(child, "exit");
  return code === 0;
}

const { positionals, values } = readArguments();
if (positionals.length === 0) {
  console.log(`${USAGE}\nSeveral scripts run side by side. These are there:\n`);
  for (const { name, header } of SCRIPTS)
    console.log(`  ${name.padEnd(32)}${header.product}: ${header.title}`);
} else {
  const scripts = [...new Set(positionals)].map(scriptNamed);
  checkMachine(scripts);
  const folders = scripts.map((script) => folderFor(script, values.into));
  const written = await Promise.all(scripts.map((script, i) => record(script, folders[i]!)));
  process.exitCode = written.includes(false) ? 1 : 0;
}

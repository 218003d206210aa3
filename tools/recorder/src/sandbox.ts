/**
 * Records one script: `sandbox.js NAME FILE`. It runs as the first process in new PID, mount, and network namespaces,
 * so however it exits, the kernel kills every process that it started and frees everything that it created.
 */
import { writeFileSync } from "node:fs";
import { run, type Host } from "./host.ts";
import { Lab } from "./lab.ts";
import { SCRIPTS } from "./scripts.ts";
import { buildNetwork } from "./switch.ts";
import { formatRecording } from "./write.ts";

const MAX_MINUTES = 6;

const [name, file] = process.argv.slice(2);
const script = SCRIPTS.find((entry) => entry.name === name);
if (process.pid !== 1 || !script || !file) {
  console.error("This script can't run by itself. Use “npm run record” instead.");
  process.exit(2);
}

let hosts: Host[] = [];
function fail(error: Error): never {
  const cause = error.cause instanceof Error ? ` (${error.cause.message})` : "";
  const printed = hosts.flatMap((host) => host.lastLines.map((line) => `  ${host.name}: ${line}`));
  console.error([...printed, `${name}: ${error.message}${cause}`].join("\n"));
  process.exit(1);
}
process.on("uncaughtException", fail);
setTimeout(
  () => fail(new Error(`The script took more than ${MAX_MINUTES} minutes.`)),
  MAX_MINUTES * 60_000,
);

// A private /run hides the hosts' namespace names and the servers' data from the rest of the machine.
run("mount", "-t", "tmpfs", "-o", "size=2g,mode=755", "recorder", "/run");
// Without a private /dev/shm, a killed server's shared memory would outlive it.
run("mount", "-t", "tmpfs", "recorder", "/dev/shm");
hosts = buildNetwork(script.header.nodes);
const lab = await Lab.open(hosts, script.protocol);
await script.run(lab);
const timeline = await lab.finish();
const { seen, figures } = script.summarize(timeline);
const text = formatRecording(script, timeline, seen);
writeFileSync(file, text);
console.log(
  [
    `${name}: ${file}, ${Math.ceil(Buffer.byteLength(text) / 1000)} kB`,
    `  ${seen}`,
    ...Object.entries(figures).map(([figure, value]) => `  - ${figure}: ${value}`),
  ].join("\n"),
);
process.exit(0);

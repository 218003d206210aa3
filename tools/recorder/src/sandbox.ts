/**
 * Records one script: `sandbox.js NAME FILE`. It runs as the first process of new process, mount and network
 * namespaces. When it ends, in whatever way, the kernel ends all that it started and frees all that it made.
 */
import { writeFileSync } from "node:fs";
import { run, type Host } from "./host.ts";
import { Lab } from "./lab.ts";
import { SCRIPTS } from "./scripts.ts";
import { buildNetwork } from "./switch.ts";
import { textOf } from "./write.ts";

const MAX_MINUTES = 6;

const [name, file] = process.argv.slice(2);
const script = SCRIPTS.find((candidate) => candidate.name === name);
if (process.pid !== 1 || !script || !file) {
  console.error("This is a part of “npm run record”, and does not run by itself.");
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
  () => fail(new Error(`It took more than ${MAX_MINUTES} minutes.`)),
  MAX_MINUTES * 60_000,
);

// The names of the hosts' namespaces and the servers' data stand here, unseen by the rest of the machine.
run("mount", "-t", "tmpfs", "-o", "size=2g,mode=755", "recorder", "/run");
// Shared memory would else outlive a server that is killed.
run("mount", "-t", "tmpfs", "recorder", "/dev/shm");
hosts = buildNetwork(script.header.nodes);
const lab = await Lab.open(hosts, script.protocol);
await script.run(lab);
const timeline = await lab.finish();
const { seen, figures } = script.tell(timeline);
const text = textOf(script, timeline, seen);
writeFileSync(file, text);
console.log(
  [
    `${name}: ${file}, ${Math.ceil(Buffer.byteLength(text) / 1000)} kB`,
    `  ${seen}`,
    ...Object.entries(figures).map(([figure, value]) => `  - ${figure}: ${value}`),
  ].join("\n"),
);
process.exit(0);

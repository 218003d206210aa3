/** Builds the two programs that the Sandbox's speed is compared with, from the last commit before its design began. */
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { build } from "vite";
import { FRAME } from "./playback.ts";

export const BASELINE = "b703c82f";

/** Plays that commit's load-balancing lesson with frames. It measures and prints in the same way as the prototype. */
const LESSON = `
import { Run } from "./src/kernel/run.ts";
import { UndoHistory } from "./src/kernel/undo-history.ts";
import { scenario } from "./src/scenarios/load-balancing/scenario.ts";
import { Frames } from "./src/worker/frames.ts";
const [servers, span] = process.argv.slice(2);
function rate(span) {
  const start = process.cpuUsage();
  const knobs = { load: "95%", servers };
  const run = new Run(scenario, { scenario: scenario.id, seed: 1, knobs, rules: {}, steps: [] });
  const frames = new Frames(run, new UndoHistory(run));
  structuredClone(frames.make(true, null));
  for (let to = ${FRAME}; to <= span; to += ${FRAME})
    structuredClone(frames.make(false, run.advance(to), true));
  const { user, system } = process.cpuUsage(start);
  return run.world.counters.returns / ((user + system) / 1e6);
}
rate(span / 2);
console.log("req/cpu-s", [rate(span), rate(span), rate(span)].sort((a, b) => a - b)[1]);
`;

/**
 * Bundles `lesson.mjs` and, if its source is given, `prototype.mjs`.
 * @returns The temporary folder that has them, or null if this clone doesn't have the commit.
 */
export async function buildBaseline(prototype: string | undefined): Promise<string | null> {
  const tree = mkdtempSync(join(tmpdir(), "netsplit-baseline-"));
  process.on("exit", () => rmSync(tree, { recursive: true, force: true }));
  try {
    execFileSync("git", ["archive", "-o", join(tree, "sources.tar"), BASELINE, "src"]);
  } catch {
    return null;
  }
  execFileSync("tar", ["-xf", "sources.tar"], { cwd: tree });
  symlinkSync(resolve("node_modules"), join(tree, "node_modules"), "junction");
  writeFileSync(join(tree, "lesson.ts"), LESSON);
  if (prototype !== undefined) copyFileSync(prototype, join(tree, "prototype.ts"));
  for (const name of prototype === undefined ? ["lesson"] : ["lesson", "prototype"])
    await build({
      root: tree,
      configFile: false,
      logLevel: "error",
      ssr: { noExternal: true },
      build: {
        ssr: `${name}.ts`,
        emptyOutDir: false,
        rolldownOptions: { output: { entryFileNames: "[name].mjs" } },
      },
    });
  return join(tree, "dist");
}

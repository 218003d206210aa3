/**
 * `npm run counterexamples`: asks the search for a bad run under each rule switched off, and writes what it found to
 * each lesson's `counterexamples.json`. `--only RULE,…` or `--only LESSON/RULE,…` asks for some anew and keeps the others; `--budget 60s`, `--seed N`, `--set K=V` and `--invariant ID` as for `netsplit search`.
 *
 * After a change to a protocol's behavior, `--budget 0s` suffices: what stands is played again, and written with its new hash.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ensureBuilt } from "./build.mjs";
import { ensureInstalled, ROOT } from "./install.mjs";
import { runTool } from "./tool.mjs";
import { readOptions } from "./usage.mjs";

const MODES = [
  { lesson: "cap", what: "mode AP", flags: ["--set", "mode=AP"] },
  { lesson: "cap", what: "mode CA", flags: ["--set", "mode=CA"] },
];

const options = readOptions(
  ["only", "budget", "seed", "set", "invariant", "promise"],
  "Usage: npm run counterexamples -- [--only [LESSON/]RULE,…] [--budget 60s] [--seed N] [--set K=V] [--invariant ID]",
);
const budget = options.budget ?? "60s";
const seed = options.seed ?? "1";
/** A knob that is turned from the start, to look in one corner. */
const setOptions = options.set === undefined ? [] : ["--set", options.set];
/** The invariant to violate, for a rule that protects several. `--promise` is the option's former name. */
const invariant = options["invariant"] ?? options["promise"];
const wanted = invariant === undefined ? [] : ["--invariant", invariant];

/** @param {readonly string[]} args */
function netsplit(args) {
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    ["--enable-source-maps", join(ROOT, "dist-cli", "netsplit.js"), ...args, "--json"],
    { encoding: "utf8", maxBuffer: 1 << 26 },
  );
  if (status !== 0 && status !== 1) throw new Error(stderr);
  return JSON.parse(stdout);
}

ensureInstalled({ quiet: true });
if (ensureBuilt("cli", { quiet: true }) !== 0) process.exit(3);

/** @type {{ id: string, rules: string[] }[]} */
const lessons = netsplit(["list"]);
const cases = [
  ...lessons.flatMap(({ id, rules }) =>
    rules.map((rule) => ({ lesson: id, what: rule, flags: ["--rule-off", rule] })),
  ),
  ...MODES,
];

/**
 * What the search has found, as a lesson's `counterexamples.json` keeps it.
 * @typedef {{ off: string, breaks: string, guaranteed: boolean, seed: number, interventions: number,
 *   events: number, walks: number, seconds: number, sentence: string, script: string[] }} Counterexample
 */

/** By lesson, what stands there already. @type {Map<string, Counterexample[]>} */
const known = new Map(
  lessons.map(({ id }) => [
    id,
    existsSync(fileOf(id)) ? JSON.parse(readFileSync(fileOf(id), "utf8")) : [],
  ]),
);

const only = options.only?.split(",") ?? null;
let missed = 0;
for (const { lesson, what, flags } of cases) {
  const heading = `${lesson}: ${what}`;
  if (only && !only.includes(what) && !only.includes(`${lesson}/${what}`)) continue;
  const before = known.get(lesson)?.find(({ off }) => off === what);
  const again = before && playAgain(before);
  if (again) replace(lesson, again);
  if (budget === "0s") {
    if (again) continue;
    missed++;
    console.log(`${heading}: ${before ? `no longer breaks ${before.breaks}` : "not found yet"}`);
    continue;
  }
  const outcome = netsplit([
    "search",
    lesson,
    ...flags,
    ...setOptions,
    ...wanted,
    "--no-hints",
    "--budget",
    budget,
    "--seed",
    seed,
  ]);
  const { explored } = outcome;
  if (!outcome.found) {
    missed++;
    console.log(`${heading}: nothing found in ${explored.runs} walks, ${explored.seconds} s`);
    continue;
  }
  console.log(
    `${heading}: ${outcome.violated}, ${outcome.interventions} interventions, ${explored.runs} walks, ${explored.seconds} s`,
  );
  const script = outcome.script.trimEnd().split("\n");
  /** @type {Counterexample} */
  const found = {
    off: what,
    breaks: outcome.violated,
    guaranteed: outcome.guaranteed,
    seed: Number(/^seed (\d+)$/m.exec(outcome.script)?.[1]),
    interventions: outcome.interventions,
    events: outcome.events,
    walks: explored.runs,
    seconds: Number(explored.seconds.toFixed(1)),
    sentence: outcome.message,
    script,
  };
  // People try to do with fewer: of two runs the shorter one stays, as long as it breaks what it broke.
  const isAlike = again && (wanted.length === 0 || again.breaks === found.breaks);
  if (isAlike && again.interventions < found.interventions)
    console.log(`  ${again.interventions} interventions were enough before: that run stays`);
  else replace(lesson, found);
  write();
}
write();
runTool(
  "oxfmt",
  lessons.map(({ id }) => fileOf(id)),
);
if (missed > 0) process.exitCode = 1;

/** @param {string} lesson @param {Counterexample} counterexample */
function replace(lesson, counterexample) {
  const others = (known.get(lesson) ?? []).filter(({ off }) => off !== counterexample.off);
  known.set(lesson, [...others, counterexample]);
}

/**
 * The same script with the hash and the sentence that it ends with now; null when it no longer breaks its promise.
 * @param {Counterexample} counterexample
 */
function playAgain(counterexample) {
  const script = counterexample.script.filter((line) => !line.startsWith("hash "));
  const file = join(mkdtempSync(join(tmpdir(), "netsplit-")), "run.netsplit");
  writeFileSync(file, `${script.join("\n")}\n`);
  const { hash, verdicts } = netsplit(["replay", file]);
  /** @type {{ name: string, verdict: string, evidence?: { message: string } } | undefined} */
  const broken = verdicts.find(
    (/** @type {{ name: string, verdict: string }} */ { name, verdict }) =>
      name === counterexample.breaks && verdict === "violated",
  );
  if (!broken) return null;
  const sentence = broken.evidence?.message ?? counterexample.sentence;
  return { ...counterexample, sentence, script: [...script, `hash ${hash}`] };
}

/** @param {string} lesson */
function fileOf(lesson) {
  return join(ROOT, "src", "lessons", lesson, "counterexamples.json");
}

/** Writes each lesson's file, in the order of its rules. */
function write() {
  const order = cases.map(({ what }) => what);
  for (const [lesson, found] of known) {
    found.sort((a, b) => order.indexOf(a.off) - order.indexOf(b.off));
    writeFileSync(fileOf(lesson), `${JSON.stringify(found, null, 2)}\n`);
  }
}

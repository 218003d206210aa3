/**
 * `npm run counterexamples` turns off each rule in turn, searches for a counterexample, and saves it in the lesson's
 * `counterexamples.json`. `--only RULE,…` or `--only LESSON/RULE,…` updates some rules and keeps the rest. `--budget
 * 60s`, `--seed N`, `--set K=V`, and `--invariant ID` work as they do for `netsplit search`.
 *
 * After a change to a protocol's behavior, `--budget 0s` is enough: it replays the saved counterexamples and updates
 * their hashes.
 *
 * Exits with code 1 if a rule has no counterexample, and with code 2 if an option is invalid.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ensureBuilt } from "./build.mjs";
import { ensureInstalled, ROOT } from "./install.mjs";
import { runTool } from "./tool.mjs";
import { badUsage, readOptions } from "./usage.mjs";

const MODES = [
  { lesson: "cap", name: "mode AP", flags: ["--set", "mode=AP"] },
  { lesson: "cap", name: "mode CA", flags: ["--set", "mode=CA"] },
];

const options = readOptions(
  ["only", "budget", "seed", "set", "invariant", "promise"],
  "Usage: npm run counterexamples -- [--only [LESSON/]RULE,…] [--budget 60s] [--seed N] [--set K=V] [--invariant ID]",
);
const budget = options.budget ?? "60s";
const seed = options.seed ?? "1";
/** Sets a parameter from the start of each run, to focus the search on one configuration. */
const setOptions = options.set === undefined ? [] : ["--set", options.set];
/** The invariant to violate, for a rule that protects several. `--promise` is the option's former name. */
const invariant = options["invariant"] ?? options["promise"];
const invariantOptions = invariant === undefined ? [] : ["--invariant", invariant];

/** @param {readonly string[]} args */
function netsplit(args) {
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    ["--enable-source-maps", join(ROOT, "dist-cli", "netsplit.js"), ...args, "--json"],
    { encoding: "utf8", maxBuffer: 1 << 26 },
  );
  if (status === 2) badUsage(stderr.trim());
  if (status !== 0 && status !== 1) throw new Error(stderr);
  return JSON.parse(stdout);
}

ensureInstalled({ quiet: true });
if (ensureBuilt("cli", { quiet: true }) !== 0) process.exit(3);

/** @type {{ id: string, rules: string[] }[]} */
const lessons = netsplit(["list"]);
const cases = [
  ...lessons.flatMap(({ id, rules }) =>
    rules.map((rule) => ({ lesson: id, name: rule, flags: ["--rule-off", rule] })),
  ),
  ...MODES,
];

/**
 * A counterexample as it's stored in a lesson's `counterexamples.json`.
 * @typedef {{ off: string, breaks: string, guaranteed: boolean, seed: number, interventions: number,
 *   events: number, walks: number, seconds: number, sentence: string, script: string[] }} Counterexample
 */

/** The saved counterexamples, by lesson ID. @type {Map<string, Counterexample[]>} */
const saved = new Map(
  lessons.map(({ id }) => [
    id,
    existsSync(counterexamplesPath(id))
      ? JSON.parse(readFileSync(counterexamplesPath(id), "utf8"))
      : [],
  ]),
);

const only = options.only?.split(",") ?? null;
only?.forEach(checkRuleExists);
let missed = 0;
for (const { lesson, name, flags } of cases) {
  const heading = `${lesson}: ${name}`;
  if (only && !only.includes(name) && !only.includes(`${lesson}/${name}`)) continue;
  const before = saved.get(lesson)?.find(({ off }) => off === name);
  const replayed = before && replay(before);
  if (replayed) replace(lesson, replayed);
  if (budget === "0s") {
    if (replayed) continue;
    missed++;
    console.log(`${heading}: ${before ? `no longer violates ${before.breaks}` : "not found yet"}`);
    continue;
  }
  const outcome = netsplit([
    "search",
    lesson,
    ...flags,
    ...setOptions,
    ...invariantOptions,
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
    off: name,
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
  // Keep the saved counterexample if it still works and needs fewer interventions than the new one. Learners try to
  // match or beat that number of interventions.
  const isComparable =
    replayed && (invariantOptions.length === 0 || replayed.breaks === found.breaks);
  if (isComparable && replayed.interventions < found.interventions)
    console.log(
      `  ${replayed.interventions} interventions were enough before, so the saved run is kept`,
    );
  else replace(lesson, found);
  write();
}
write();
runTool(
  "oxfmt",
  lessons.map(({ id }) => counterexamplesPath(id)),
);
if (missed > 0) process.exitCode = 1;

/**
 * Exits with code 2 if an entry of `--only` selects nothing, which would otherwise look like success.
 * @param {string} entry `RULE` or `LESSON/RULE`.
 */
function checkRuleExists(entry) {
  if (cases.some(({ lesson, name }) => entry === name || entry === `${lesson}/${name}`)) return;
  const [id] = entry.split("/");
  const choices = cases
    .filter(({ lesson }) => lesson === id)
    .map(({ lesson, name }) => `${lesson}/${name}`);
  const hint =
    choices.length > 0
      ? `choose from ${choices.join(", ")}`
      : "“npm run -s netsplit -- list” lists the lessons and their rules";
  badUsage(`--only “${entry}” matches no rule; ${hint}.`);
}

/** @param {string} lesson @param {Counterexample} counterexample */
function replace(lesson, counterexample) {
  const others = (saved.get(lesson) ?? []).filter(({ off }) => off !== counterexample.off);
  saved.set(lesson, [...others, counterexample]);
}

/**
 * Replays a saved counterexample and returns it with its current hash and violation message. Returns null if it no
 * longer violates its invariant.
 * @param {Counterexample} counterexample
 */
function replay(counterexample) {
  const script = counterexample.script.filter((line) => !line.startsWith("hash "));
  const file = join(mkdtempSync(join(tmpdir(), "netsplit-")), "run.netsplit");
  writeFileSync(file, `${script.join("\n")}\n`);
  const { hash, verdicts } = netsplit(["replay", file]);
  /** @type {{ name: string, verdict: string, evidence?: { message: string } } | undefined} */
  const violation = verdicts.find(
    (/** @type {{ name: string, verdict: string }} */ { name, verdict }) =>
      name === counterexample.breaks && verdict === "violated",
  );
  if (!violation) return null;
  const sentence = violation.evidence?.message ?? counterexample.sentence;
  return { ...counterexample, sentence, script: [...script, `hash ${hash}`] };
}

/** @param {string} lesson */
function counterexamplesPath(lesson) {
  return join(ROOT, "src", "lessons", lesson, "counterexamples.json");
}

/** Writes each lesson's file, with the counterexamples in the same order as the rules. */
function write() {
  const order = cases.map(({ name }) => name);
  for (const [lesson, found] of saved) {
    found.sort((a, b) => order.indexOf(a.off) - order.indexOf(b.off));
    writeFileSync(counterexamplesPath(lesson), `${JSON.stringify(found, null, 2)}\n`);
  }
}

import { Option } from "commander";
import type { Micros } from "../../sim/time.ts";
import { unknownWord } from "../../sim/suggest.ts";
import { MAX_ALLOWED, type FaultBudget } from "../../search/fault-budget.ts";
import type { Method } from "../../search/request.ts";
import { examples, type DefineCommand } from "../command.ts";
import {
  assignment,
  duration,
  integer,
  oneOf,
  repeated,
  ruleOffOption,
  setOption,
  single,
  workersOption,
  type Parser,
  type SetupOptions,
} from "../options.ts";
import { UsageError } from "../usage.ts";

export interface SearchOptions extends SetupOptions {
  /** The time limit for the search, in wall-clock µs. */
  readonly budget?: Micros;
  readonly seed?: number;
  readonly runs?: number;
  readonly method?: Method;
  readonly hints: boolean;
  readonly invariant?: string;
  readonly allow?: readonly Partial<FaultBudget>[];
  readonly script?: string;
  readonly from?: Micros;
  readonly workers?: number;
  readonly json?: boolean;
}

const METHODS: readonly Method[] = ["walks", "exhaustive", "both"];

/** Maps each fault name that `--allow` accepts, such as `crashes`, to a function that sets the limit for that fault. */
const FAULT_LIMITS = new Map<string, (count: number) => Partial<FaultBudget>>([
  ["crashes", (count) => ({ crashes: count })],
  ["cuts", (count) => ({ cuts: count })],
  ["partitions", (count) => ({ partitions: count })],
  ["pauses", (count) => ({ pauses: count })],
  ["drops", (count) => ({ drops: count })],
  ["duplicates", (count) => ({ duplicates: count })],
  ["delays", (count) => ({ delays: count })],
  ["drifts", (count) => ({ drifts: count })],
  ["timers", (count) => ({ fires: count })],
  ["requests", (count) => ({ requests: count })],
  ["byzantine", (count) => ({ betrayals: count })],
]);
const FAULT_NAMES = [...FAULT_LIMITS.keys()];
const FORMER_FAULT_NAMES = new Map([
  ["fires", "timers"],
  ["betrayals", "byzantine"],
]);

const faultLimit: Parser<Partial<FaultBudget>> = (text, flag) => {
  const [name, count] = assignment("crashes=2")(text, flag);
  const limit = FAULT_LIMITS.get(FORMER_FAULT_NAMES.get(name) ?? name);
  if (!limit) throw new UsageError(unknownWord("fault type", name, FAULT_NAMES));
  return limit(integer(0, MAX_ALLOWED)(count, `${flag} ${name}`));
};

export const defineSearch: DefineCommand = (command, { print, warn }) =>
  command
    .summary("search a lesson for a counterexample")
    .description(
      "Search for a run that violates an invariant, and shrink it. The output is a script that replay accepts.",
    )
    .argument("<lesson>", "a lesson ID")
    .addOption(ruleOffOption())
    .addOption(setOption())
    .addOption(single("--budget <time>", "wall-clock time limit (default: 60s)", duration))
    .addOption(single("--seed <n>", "the search's random seed (default: 1)", integer()))
    .addOption(single("--runs <count>", "maximum number of random walks", integer()))
    .addOption(
      single("--method <method>", "walks, exhaustive, or both (default: both)", oneOf(METHODS)),
    )
    .option("--no-hints", "ignore hints from the lesson's saved counterexamples")
    .addOption(single("--invariant <id>", "look only for violations of this invariant"))
    .addOption(
      repeated(
        "--allow <fault=count>",
        `limit one type of fault per run: ${FAULT_NAMES.join(", ")}`,
        faultLimit,
      ),
    )
    .addOption(single("--script <file>", "continue from the end of a script"))
    .addOption(single("--from <time>", "continue from this time in the script instead", duration))
    .addOption(workersOption())
    // The former names of --no-hints and --invariant still work.
    .addOption(new Option("--unaided").hideHelp().implies({ hints: false }))
    .addOption(single("--promise <id>", "").hideHelp())
    .on("option:promise", (id: string) => command.setOptionValue("invariant", id))
    .addHelpText(
      "after",
      examples(
        "search raft-election --rule-off durable-vote > failing.txt",
        "search cap --set mode=AP --invariant linearizable --allow crashes=0 --budget 10s",
      ),
    )
    .action(async (lesson: string, options: SearchOptions) => {
      const { searchCommand } = await import("../search.ts");
      print(await searchCommand(lesson, options, warn), options);
    });

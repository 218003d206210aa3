import { examples, type DefineCommand } from "../command.ts";
import { integer, invalidValue, single, workersOption, type Parser } from "../options.ts";

export interface FuzzOptions {
  readonly minutes?: number;
  /** Lesson IDs, separated by commas. */
  readonly lesson?: string;
  readonly folder?: string;
  readonly seed?: number;
  readonly workers?: number;
  readonly stress?: boolean;
  readonly json?: boolean;
}

const MAX_MINUTES = 10_000;

const minutes: Parser<number> = (text, flag) => {
  const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : 0;
  if (value > 0 && value <= MAX_MINUTES) return value;
  throw invalidValue(flag, text, `a positive number up to ${MAX_MINUTES}`);
};

export const defineFuzz: DefineCommand = (command, { print, warn }) =>
  command
    .summary("search every lesson for bugs, using random parameters")
    .description(
      "Search the lessons in turn for violated guarantees, with all rules on and random parameters. Each counterexample is saved as a script that replay accepts.",
    )
    .addOption(single("--minutes <n>", "stop after this long (default: run until Ctrl-C)", minutes))
    .addOption(single("--lesson <ids>", "search only these lessons, separated by commas"))
    .addOption(single("--folder <path>", "where to save counterexamples (default: fuzz)"))
    .addOption(single("--seed <n>", "the search's random seed (default: 1)", integer()))
    .option("--stress", "ignore the fault models: add one-way cuts, slow nodes, and wiped disks")
    .addOption(workersOption())
    .addHelpText("after", examples("fuzz --minutes 30", "fuzz --lesson cap,paxos --minutes 0.5"))
    .action(async (options: FuzzOptions) => {
      const { fuzzCommand } = await import("../fuzz/command.ts");
      print(await fuzzCommand(options, warn), options);
    });

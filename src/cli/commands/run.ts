import type { Micros } from "../../sim/time.ts";
import { examples, type DefineCommand } from "../command.ts";
import {
  atOption,
  duration,
  eventsOption,
  historyOption,
  integer,
  repeated,
  ruleOffOption,
  setOption,
  single,
  type DetailOptions,
  type SetupOptions,
} from "../options.ts";

export interface RunOptions extends SetupOptions, DetailOptions {
  readonly seed?: number;
  readonly for?: Micros;
  readonly do?: readonly string[];
  readonly script?: string;
  readonly json?: boolean;
}

export const defineRun: DefineCommand = (command, { print }) =>
  command
    .description("simulate a lesson and report its checks and metrics")
    .argument("[lesson]", "a lesson ID (default: the script's lesson)")
    .addOption(single("--seed <n>", "random seed (default: the script's, or 1)", integer()))
    .addOption(
      single(
        "--for <time>",
        "simulated time to run (default: the script's “until,” or 30s)",
        duration,
      ),
    )
    .addOption(ruleOffOption())
    .addOption(setOption())
    .addOption(repeated("--do <action>", "add a script line, in time order"))
    .addOption(single("--script <file>", "start from a script file"))
    .addOption(eventsOption())
    .addOption(atOption())
    .addOption(historyOption())
    .addHelpText(
      "after",
      examples(
        'run cap --seed 7 --do "at 5s partition n1 n2 c1 | n3 n4 n5 c2"',
        "run cap --set mode=AP --history history.json",
        "run --script design.txt --set web.rate=5000 --json",
        "run raft-election --for 2s --events --at 1.4s",
      ),
    )
    .action(async (lesson: string | undefined, options: RunOptions) => {
      const { runCommand } = await import("../run.ts");
      print(await runCommand(lesson, options), options);
    });

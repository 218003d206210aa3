import { GOAL_IDS, type GoalId } from "../../sandbox/content/search-goals.ts";
import type { Micros } from "../../sim/time.ts";
import { examples, type DefineCommand } from "../command.ts";
import {
  duration,
  integer,
  oneOf,
  repeated,
  setOption,
  single,
  type SetupOptions,
} from "../options.ts";

export interface BreakOptions extends Pick<SetupOptions, "set"> {
  readonly goal?: readonly GoalId[];
  readonly faults?: number;
  readonly seed?: number;
  /** The time limit for the search, in wall-clock µs. */
  readonly budget?: Micros;
  readonly json?: boolean;
}

export const defineBreak: DefineCommand = (command, { print }) =>
  command
    .summary("search for faults that break a Sandbox design")
    .description(
      "Search for the fewest faults that make a design violate a goal. The output is a script that run accepts.",
    )
    .argument("<script>", "a design's script file, or a link to it")
    .addOption(
      repeated(
        "--goal <id>",
        `a goal to violate: ${GOAL_IDS.join(", ")} (default: every one that applies)`,
        oneOf(GOAL_IDS),
      ),
    )
    .addOption(single("--faults <count>", "the most faults in one run (default: 3)", integer(1, 3)))
    .addOption(setOption())
    .addOption(single("--seed <n>", "random seed (default: the script's, or 1)", integer()))
    .addOption(single("--budget <time>", "wall-clock time limit (default: none)", duration))
    .addHelpText(
      "after",
      examples(
        "break shop.txt > broken.txt",
        "break shop.txt --goal lost-writes --set db.replication=semi-sync --json",
      ),
    )
    .action(async (source: string, options: BreakOptions) => {
      const { breakCommand } = await import("../break.ts");
      print(await breakCommand(source, options), options);
    });

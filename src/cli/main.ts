/** `npm run -s netsplit -- <command>`: the same simulation as in the page, from a terminal. */
import { unknownWord } from "../kernel/words.ts";
import type { Command } from "./command.ts";
import { readFlags } from "./flags.ts";
import { HELP, STANDARD_OUTPUT, UsageError } from "./usage.ts";

/** Each is loaded when it is asked for: judging a short history takes less time than loading the simulation. */
const COMMANDS: Readonly<Record<string, () => Promise<{ readonly command: Command }>>> = {
  list: () => import("./commands/list.ts"),
  run: () => import("./commands/run.ts"),
  replay: () => import("./commands/replay.ts"),
  search: () => import("./commands/search.ts"),
  hunt: () => import("./commands/hunt.ts"),
  check: () => import("./commands/check.ts"),
  claims: () => import("./commands/claims.ts"),
};

/** The errors that mean bad input, by name: their classes would bring their modules along. */
const BAD_INPUT = ["UsageError", "ScriptError", "ActionError", "RecordingError", "HistoryError"];

const complain = (sentence: string): void => {
  process.stderr.write(`netsplit: ${sentence}\n`);
};

async function main(argv: readonly string[]): Promise<number> {
  const [name, ...rest] = argv;
  if (name === undefined || name === "help" || argv.includes("--help")) {
    process.stdout.write(HELP);
    return name === undefined ? 2 : 0;
  }
  const load = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (!load) throw new UsageError(unknownWord("command", name, Object.keys(COMMANDS)));
  const { command } = await load();
  const flags = readFlags(rest, command.flags);
  const { json, text, code } = await command.answer(flags, complain);
  const output = flags.one("history") === STANDARD_OUTPUT ? process.stderr : process.stdout;
  output.write(flags.has("json") ? `${JSON.stringify(json)}\n` : text);
  return code;
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof Error && BAD_INPUT.includes(error.name))) throw error;
  complain(error.message);
  process.exitCode = 2;
}

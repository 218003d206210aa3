import type { Command } from "commander";

/** The exit codes. Code 3 (the build failed) comes from the launcher script. */
export const EXIT = { ok: 0, violation: 1, badInput: 2, inconclusive: 4 } as const;

/** What a command produces. */
export interface CommandResult<Json> {
  /** The output with `--json`. Its field names are a public API, so don't spread internal objects into it. */
  readonly json: Json;
  /** The output without `--json`. */
  readonly text: string;
  readonly code: (typeof EXIT)[keyof typeof EXIT];
  /** The data that `--history -` writes to standard output. If it is set, the normal output goes to standard error. */
  readonly piped?: string | undefined;
}

/** The functions that a command uses to print to the terminal. */
export interface Output {
  /** Prints the result and sets the exit code. */
  print(this: void, result: CommandResult<unknown>, options: { readonly json?: boolean }): void;
  /** Prints one line to standard error while the command continues. */
  warn(this: void, message: string): void;
}

/**
 * A function that sets up a subcommand's arguments, options, help, and action. Each action imports its implementation
 * lazily, so that a quick command such as `check` doesn't wait for the simulator to load.
 */
export type DefineCommand = (command: Command, output: Output) => Command;

/** Formats the examples at the end of a command's help. Each line is a command line without the leading `netsplit`. */
export function examples(...lines: readonly string[]): string {
  return `\nExamples:\n${lines.map((line) => `  netsplit ${line}`).join("\n")}`;
}

import { CHECK_FLAGS, checkCommand, EXIT_CODES, printCheck } from "../check.ts";
import type { Command } from "../command.ts";

export const command: Command = {
  flags: CHECK_FLAGS,
  async answer(flags) {
    const outcome = checkCommand(flags);
    return { json: outcome, text: printCheck(outcome), code: EXIT_CODES[outcome.verdict] };
  },
};

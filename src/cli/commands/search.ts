import type { Command } from "../command.ts";
import { printSearch, SEARCH_FLAGS, searchCommand } from "../search.ts";

export const command: Command = {
  flags: SEARCH_FLAGS,
  async answer(flags, complain) {
    const outcome = await searchCommand(flags, complain);
    return { json: outcome, text: printSearch(outcome), code: outcome.found ? 1 : 0 };
  },
};

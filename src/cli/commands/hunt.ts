import type { Command } from "../command.ts";
import { HUNT_FLAGS, huntCommand, printHunt } from "../hunt/command.ts";

export const command: Command = {
  flags: HUNT_FLAGS,
  async answer(flags, complain) {
    const outcome = await huntCommand(flags, complain);
    return { json: outcome, text: printHunt(outcome), code: outcome.finds.length > 0 ? 1 : 0 };
  },
};

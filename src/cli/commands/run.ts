import type { Command } from "../command.ts";
import { printHappened } from "../happened.ts";
import { isBad, printOutcome } from "../outcome.ts";
import { runCommand } from "../run.ts";

export const command: Command = {
  flags: {
    json: "switch",
    seed: "one",
    for: "one",
    "rule-off": "many",
    set: "many",
    do: "many",
    script: "one",
    history: "one",
    events: "switch",
    at: "many",
  },
  async answer(flags) {
    const outcome = await runCommand(flags);
    return {
      json: outcome,
      text: printHappened(outcome) + printOutcome(outcome),
      code: isBad(outcome) ? 1 : 0,
    };
  },
};

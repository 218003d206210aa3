import type { Command } from "../command.ts";
import { printHappened } from "../happened.ts";
import { isBad, printOutcome } from "../outcome.ts";
import { replayCommand } from "../run.ts";

export const command: Command = {
  flags: { json: "switch", history: "one", events: "switch", at: "many" },
  async answer(flags) {
    const outcome = await replayCommand(flags);
    const met = {
      true: "the recorded hash is met",
      false: "the recorded hash is NOT met",
      null: "the recording has no hash to compare",
    }[String(outcome.hashMatches) as "true" | "false" | "null"];
    return {
      json: outcome,
      text:
        printHappened(outcome) +
        (outcome.recorded === undefined
          ? `${printOutcome(outcome)}  ${met}\n`
          : printOutcome(outcome, `A recording of ${outcome.recorded}, not a simulation`)),
      code: isBad(outcome) ? 1 : 0,
    };
  },
};

import type { FlagKinds, Flags } from "./flags.ts";

/** What a command came to, for programs and for people, and its exit code. */
interface Answer {
  readonly json: unknown;
  readonly text: string;
  readonly code: 0 | 1 | 4;
}

/** A command of the terminal. */
export interface Command {
  readonly flags: FlagKinds;
  /** @param complain tells of trouble that does not end the command, in one sentence. */
  answer(flags: Flags, complain: (sentence: string) => void): Promise<Answer>;
}

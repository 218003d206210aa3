import type { Reply } from "../../worker/messages/index.ts";

/** Why nothing was done, and how the page says it. */
export interface Rejection {
  /** What is wrong, without the line: `there is no node “n9”`. */
  readonly why: string;
  /** The line of the script that is wrong, from 1 on; 0 when it is not about one. */
  readonly line: number;
}

/** Why the worker did nothing; null when it did something. */
export function refusalIn(reply: Reply): Rejection | null {
  return reply.type === "refused" ? reply : null;
}

/** For a program that sent the script: `line 1: there is no node “n9”`. */
export function withLine({ why, line }: Rejection): string {
  return line > 0 ? `line ${line}: ${why}` : why;
}

/** For a person who wrote the script: one line needs no number. */
export function asSentence(refusal: Rejection): string {
  return capitalized(refusal.line === 1 ? refusal.why : withLine(refusal));
}

/** For a person who wrote none of the lines. */
export function withoutLine({ why }: Rejection): string {
  return capitalized(why);
}

/** What was thrown, as a sentence. */
export function errorText(error: unknown): string {
  return capitalized(error instanceof Error ? error.message : String(error));
}

export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

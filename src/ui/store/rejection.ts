import type { Reply } from "../../worker/messages/index.ts";

/** The reason why a request was rejected. */
export interface Rejection {
  /** The problem, without a line number, such as `there is no node “n9”`. */
  readonly why: string;
  /** The 1-based number of the invalid script line, or 0 if the problem isn't tied to a line. */
  readonly line: number;
  /** Whether the cause is a file that didn't arrive, so that the same request may work later. */
  readonly isLost?: true;
}

/** Returns the rejection in a worker's reply, or null if the request succeeded. */
export function getRejection(reply: Reply): Rejection | null {
  return reply.type === "refused" ? reply : null;
}

/** Formats a rejection with its line number, for API callers. An example is `line 1: there is no node “n9”`. */
export function withLine({ why, line }: Rejection): string {
  return line > 0 ? `line ${line}: ${why}` : why;
}

/**
 * Formats a rejection for the user who wrote the script. Omits the line number if it is 1.
 *
 * @param nodes Their IDs aren't capitalized, so that the page can still replace them with display names.
 */
export function formatRejection(
  rejection: Rejection,
  nodes: readonly { readonly id: string }[] = [],
): string {
  const text = rejection.line === 1 ? rejection.why : withLine(rejection);
  return nodes.some(({ id }) => text.startsWith(`${id} `)) ? text : capitalized(text);
}

/** Formats a rejection without its line number, for a script that the user didn't write. */
export function withoutLine({ why }: Rejection): string {
  return capitalized(why);
}

/** Returns a caught error's message, capitalized for display. */
export function errorText(error: unknown): string {
  return capitalized(error instanceof Error ? error.message : String(error));
}

/** Capitalizes a sentence, unless it starts with a numbered ID such as `n2` or `m14`. */
export function capitalized(text: string): string {
  return /^[a-z]+\d/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);
}

/** The result of an action if the user leaves the page before its run opens. */
export const ABANDONED: Rejection = { why: "Canceled because you left the page.", line: 0 };

import type { Html } from "../../../lessons/catalog/lesson-scenes.ts";

/** The words that open the reply to a correct answer, and the letter that continues their sentence, if any. */
const PRAISE = /^<p>(?:Right|That’s right|Yes)(?:[.!]\s*|, (\p{Ll}?))/u;

/** Returns the reply to a correct answer without its opening “Right.” or “Yes!”, because the pane gives its own verdict. */
export function withoutPraise(reply: Html): Html {
  return reply.replace(PRAISE, (_, letter: string = "") => `<p>${letter.toUpperCase()}`);
}

import type { Cafeteria } from "../../../../protocols/caching/cafeteria.ts";

/** Returns what the cook shouts about a lost write, a stale read, or a duplicate query. */
export function complaintOf({ kiosks, answers }: Cafeteria): string | null {
  const lost = kiosks.find(({ isLost }) => isLost);
  const misled = kiosks.find(({ isOld }) => isOld);
  // The cook hears about a lost write only once a reader has missed it.
  if (misled) return lost ? `What\n${lost.dish}?` : `Who said\n${misled.dish}?!`;
  return answers.length > 1 ? "One at\na time!" : null;
}

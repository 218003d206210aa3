import type { Cafeteria } from "../../../../protocols/caching/cafeteria.ts";

/** Returns what the cook shouts about a lost write, a stale read, or a duplicate query. */
export function complaintOf({ kiosks, answers }: Cafeteria): string | null {
  const lost = kiosks.find(({ isLost }) => isLost);
  if (lost) return `What\n${lost.dish}?`;
  const misled = kiosks.find(({ isOld }) => isOld);
  if (misled) return `Who said\n${misled.dish}?!`;
  return answers.length > 1 ? "One at\na time!" : null;
}

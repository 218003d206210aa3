/** These functions decide whether a picture presents the panda's dinner as a success or a failure. */
import type { Depot, Panda } from "../../../../protocols/sharding/depot.ts";
import { PANDA } from "./index-writes.ts";

/** A stranded panda's row is out of reach until a fault is repaired. */
export type Plight = Panda & { readonly isStranded?: boolean };

/** Returns whether the client can find the panda's row without the directory. */
export const knowsPandaOwner = (cache: Depot["cache"]): boolean =>
  cache.some(({ range }) => {
    const [low = 0, high = low] = range.split("–").map(Number);
    return low <= Number(PANDA) && Number(PANDA) <= high;
  });

/** Says whether the panda will be fed. */
export function verdictOn({ city, isSaved, dinner, isStranded }: Plight) {
  if (city === null) return { text: "Panda is at sea", hue: undefined };
  if (isStranded) return { text: "Panda goes hungry!", hue: "bad" } as const;
  if (dinner === city) return { text: "Panda gets dinner", hue: "good" } as const;
  if (dinner === null || !isSaved) return { text: "Dinner is on hold", hue: undefined };
  return { text: "Panda goes hungry!", hue: "bad" } as const;
}

/** Returns the story's outcome, if it has one. A dinner counts only if the panda came close to missing it. */
export function outcomeOf(panda: Plight, wasAtRisk: boolean) {
  const { hue } = verdictOn(panda);
  return hue === "good" && !wasAtRisk ? undefined : hue;
}

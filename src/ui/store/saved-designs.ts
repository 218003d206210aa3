/** Keeps designs in `localStorage`, as scripts. What it reads is untrusted, and storage can be blocked or full. */
import { MAX_TEXT } from "./link.ts";
import type { DesignHome } from "./slices/sandbox.ts";

const PREFIX = "netsplit.design.";
const EARLIER = `${PREFIX}earlier`;
const MAX_EARLIER = 12;

/** A design that another one replaced. */
export interface EarlierDesign {
  readonly script: string;
  /** When it was replaced, in ms since 1970. */
  readonly time: number;
  /** Whether it was the user's own design, rather than a challenge, an example, or a copy. */
  readonly isOwn: boolean;
}

function keyOf({ designSource: source, isDesignCopy }: DesignHome): string {
  return PREFIX + (isDesignCopy ? "copy" : source ? `${source.type}.${source.id}` : "own");
}

export function isSameHome(a: DesignHome, b: DesignHome): boolean {
  return keyOf(a) === keyOf(b);
}

/** Returns the script that is saved in a home, or null if there is none. */
export function savedDesign(home: DesignHome): string | null {
  try {
    return localStorage.getItem(keyOf(home))?.slice(0, MAX_TEXT) ?? null;
  } catch {
    return null;
  }
}

/**
 * Saves a script, or empties the home if the script is null. Returns whether that worked.
 *
 * @param expendable - The scripts that may be overwritten, such as the version that was edited. If the home holds
 *   anything else, such as another tab's work, that moves to the earlier designs.
 */
export function saveDesign(
  home: DesignHome,
  script: string | null,
  expendable: ReadonlySet<string>,
): boolean {
  const saved = savedDesign(home);
  try {
    if (saved !== null && saved !== script && !expendable.has(saved)) {
      const isOwn = home.designSource === null && !home.isDesignCopy;
      const others = earlierDesigns().filter((other) => other.script !== saved);
      const all = [{ script: saved, time: Date.now(), isOwn }, ...others];
      // The user's own designs have their own quota, so that playing with examples can't push them out.
      const kept = all.filter(
        (one) => all.filter((other) => other.isOwn === one.isOwn).indexOf(one) < MAX_EARLIER,
      );
      localStorage.setItem(EARLIER, JSON.stringify(kept));
    }
    if (script === null) localStorage.removeItem(keyOf(home));
    else localStorage.setItem(keyOf(home), script);
    return true;
  } catch {
    return false;
  }
}

/** Returns the designs that were replaced, newest first. */
export function earlierDesigns(): EarlierDesign[] {
  try {
    const list = JSON.parse(localStorage.getItem(EARLIER) ?? "[]") as Partial<EarlierDesign>[];
    return list
      .slice(0, 2 * MAX_EARLIER)
      .flatMap(({ script, time, isOwn }) =>
        typeof script === "string" && typeof time === "number"
          ? { script, time, isOwn: isOwn === true }
          : [],
      );
  } catch {
    return [];
  }
}

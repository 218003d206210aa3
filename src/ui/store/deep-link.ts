import { expandDeepLink, type LinkablePreset } from "../../lessons/catalog/deep-link.ts";
import { linkTo } from "./routes.ts";
import { pack } from "./link.ts";

/**
 * Converts a deep link to a URL hash. A deep link describes a moment in a lesson's simulation, and the hash opens the
 * run paused at that moment.
 *
 * @throws Error in the same cases as {@link expandDeepLink}.
 */
export async function deepLinkUrl(
  lesson: string,
  deepLink: string,
  presets: readonly LinkablePreset[],
): Promise<string> {
  return linkTo(lesson, await pack(expandDeepLink(lesson, deepLink, presets)));
}

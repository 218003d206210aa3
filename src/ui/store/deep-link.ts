import { expandDeepLink, type LinkablePreset } from "../../lessons/catalog/deep-link.ts";
import { linkTo } from "./routes.ts";
import { pack } from "./link.ts";

/**
 * Returns the URL hash that opens a lesson paused at a deep link's position.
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

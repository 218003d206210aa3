import { scriptOfMoment, type SetUp } from "../../lessons/catalog/deep-link.ts";
import { linkTo } from "./routes.ts";
import { pack } from "./link.ts";

/**
 * Returns the URL hash that opens a lesson paused at a deep link's position.
 *
 * @throws Error in the same cases as {@link scriptOfMoment}.
 */
export async function linkToMoment(
  lesson: string,
  moment: string,
  presets: readonly SetUp[],
): Promise<string> {
  return linkTo(lesson, await pack(scriptOfMoment(lesson, moment, presets)));
}

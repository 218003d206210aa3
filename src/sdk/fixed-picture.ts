import { figureMetric } from "./invariants.ts";
import type { Illustration } from "./view/illustration.ts";

/** Creates a metric for an illustration that doesn't depend on the run, such as a worked example or a puzzle. */
export function fixedPicture(
  id: string,
  picture: Pick<Illustration, "name" | "title">,
  facts: unknown = null,
) {
  return figureMetric(id, () => ({ type: "illustration", ...picture, facts }));
}

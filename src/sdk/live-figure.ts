/** Turns a function of the present state into a figure that a lesson can show. */
import type { World } from "../sim/world.ts";
import type { Figure } from "./view/figure.ts";
import type { VisualMetric } from "./view/visual-metric.ts";

/**
 * Creates a metric that measures nothing and only draws the world as it is right now. Add it to the scenario's
 * `metrics`, and refer to it by `id` in a `board`, `show`, or `figure` directive.
 *
 * @param draw - Returns null while there is nothing to show. It runs several times per second, in the lab too.
 */
export function liveFigure(id: string, draw: (world: World) => Figure | null): VisualMetric<null> {
  return {
    id,
    current: true,
    start: () => null,
    observe: () => null,
    read: () => [],
    figure: (_, world) => draw(world),
  };
}

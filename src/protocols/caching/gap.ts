/** An example of a stampede with evenly spaced reads. The simulated cache never refreshes early. */
import { fixedPicture } from "#sdk";

export interface Gap {
  /** Whether the learner can start the refill earlier. */
  readonly isMovable: boolean;
}

const gapMetric = (id: string, facts: Gap) =>
  fixedPicture(id, { name: "caching/gap", title: "The gap between two copies" }, facts);

export const gap = gapMetric("gap", { isMovable: false });
export const earlyRefresh = gapMetric("early-refresh", { isMovable: true });

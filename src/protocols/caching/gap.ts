/** An example of a stampede with evenly spaced reads. The simulated cache never refreshes early. */
import { figureMetric, type Illustration } from "#sdk";

export interface Gap {
  /** Whether the learner can start the refill earlier. */
  readonly isMovable: boolean;
}

const gapMetric = (id: string, isMovable: boolean) =>
  figureMetric(id, (): Illustration<Gap> => ({
    type: "illustration",
    name: "caching/gap",
    title: "The gap between two copies",
    facts: { isMovable },
  }));

export const gap = gapMetric("gap", false);
export const earlyRefresh = gapMetric("early-refresh", true);

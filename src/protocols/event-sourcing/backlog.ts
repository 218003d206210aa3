/** Collects the facts for the picture of the projection's backlog over time. */
import { numberOf, SECOND, type Illustration, type World } from "#sdk";
import { lag, outageOf, type Lag } from "./metrics.ts";

/** All times are in seconds. */
export interface Backlog extends Pick<Lag, "points"> {
  readonly crashed: number | null;
  readonly restarted: number | null;
  /** How long the projection needed to catch up after it restarted. */
  readonly took: number | null;
  /** How many events the projection can apply per second. */
  readonly speed: number;
}

export const backlog = {
  ...lag,
  id: "backlog",
  read: () => [],
  plots: () => [],
  figure: (state: Lag, { settings }: World): Illustration<Backlog> => ({
    type: "illustration",
    name: "event-sourcing/backlog",
    title: "Events waiting",
    facts: {
      points: state.points,
      crashed: state.crashed === null ? null : state.crashed / SECOND,
      restarted: state.restarted === null ? null : state.restarted / SECOND,
      took: outageOf(state)?.took ?? null,
      speed: numberOf(settings.parameters["speed"]),
    },
  }),
};

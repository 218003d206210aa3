/** Tells the lab when a stale read is the only flaw in a healthy run, because session guarantees allow one. */
import {
  anyFault,
  defineChecks,
  faultSince,
  metricValue,
  ruleOn,
  SECOND,
  staleReads,
  trackFault,
  type LastFault,
  type Micros,
  type World,
} from "#sdk";
import { GUARANTEES } from "./guarantees.ts";

/** How far back the lab looks. A request can fail almost this long after a fault has ended. */
export const LAB_WINDOW = 3 * SECOND;

interface Allowed {
  readonly stale: ReturnType<typeof staleReads.start>;
  readonly staleAt: Micros | null;
  readonly fault: LastFault | null;
}

const obstacleIn = (world: World): string | null =>
  GUARANTEES.every(({ id }) => ruleOn(world.settings, id)) ? anyFault(world) : "a guarantee is off";

export const allowedStale = defineChecks().defineMetric<Allowed>({
  id: "allowed-stale",
  start: (world) => ({ stale: staleReads.start(world), staleAt: null, fault: null }),
  measuredAt: ({ staleAt }) => staleAt ?? 0,
  step(state, step, world) {
    const stale = staleReads.observe(state.stale, step, world);
    const fault = trackFault(state.fault, step, world, obstacleIn);
    if (stale === state.stale && fault === state.fault) return state;
    return { stale, fault, staleAt: stale.count > state.stale.count ? world.time : state.staleAt };
  },
  read({ staleAt, fault }, world) {
    const isRecent = staleAt !== null && world.time - staleAt <= LAB_WINDOW;
    const obstacle = obstacleIn(world) ?? faultSince(fault, world.time - 2 * LAB_WINDOW);
    return [
      metricValue("allowed-stale", "stale read allowed", Number(isRecent && obstacle === null)),
    ];
  },
});

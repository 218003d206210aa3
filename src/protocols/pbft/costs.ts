/** A close-up of the time for which a primary can delay a request. */
import { defineChecks, MILLISECOND, type Bar, type Micros } from "#sdk";
import { TIMEOUT } from "./replica.ts";
import { replicas } from "./selectors.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** When the first request reached the replicas, was proposed, and was executed or timed out at a backup. */
interface Wait {
  readonly arrived?: Micros;
  readonly proposed?: Micros;
  readonly ended?: Micros;
  readonly isLate?: boolean;
}

/** Compares the primary's stall and the backups' wait for the first request with the timeout. */
export const waits = defineMetric<Wait>({
  id: "waits",
  current: true,
  start: () => ({}),
  on: {
    deliver: (wait, { time }) => (wait.arrived === undefined ? { arrived: time } : wait),
    log: {
      assigned: (wait, _, { time }) => ({ proposed: time, ...wait }),
      executed: (wait, _, { time }) => ({ ended: time, isLate: false, ...wait }),
      timeout: (wait, _, { time }) => ({ ended: time, isLate: true, ...wait }),
    },
  },
  read: () => [],
  figure({ arrived, proposed, ended, isLate }, world) {
    const bar = (label: string, until: Micros): Bar => {
      const value = until - (arrived ?? until);
      return { label, value, text: `${Math.round(value / MILLISECOND)} ms` };
    };
    const end = ended ?? world.time;
    const stall = bar(`${replicas.names(world)[0]} stalls`, Math.min(proposed ?? end, end));
    const outcome: Partial<Bar> =
      isLate === undefined ? { tone: "follower" } : { severity: isLate ? "bad" : "good" };
    return {
      type: "bars",
      title: isLate ? "Too slow. Time for a new primary!" : "Will the backups wait?",
      direction: "columns",
      max: TIMEOUT,
      bars: [
        { ...stall, tone: "leader" },
        { ...bar("Backups wait", end), ...outcome },
      ],
      line: { at: TIMEOUT, text: "timeout" },
    };
  },
});

import type { Micros } from "../../sim/time.ts";
import type { TraceEvent } from "../../sim/trace.ts";

/** Watches a run, event by event, for what is to be brought about. */
export interface Watch {
  observe(event: TraceEvent): void;
  /** Also asked between events: time may be what it waits for. */
  met(time: Micros): boolean;
}

/** What is to be brought about. Each reading of a run, from its start, takes a new watch. */
export type Goal = () => Watch;

/** A promise that was given is broken, whichever it is. */
export const breaksInvariant: Goal = () => {
  let broken = false;
  return {
    observe({ type, data }) {
      if (type === "verdict" && data.guaranteed && data.result.verdict === "violated")
        broken = true;
    },
    met: () => broken,
  };
};

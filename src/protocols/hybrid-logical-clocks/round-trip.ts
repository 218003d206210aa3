/** Measures the first round trip from replica A to replica B, whose acknowledgment carries B's time. */
import { defineChecks, MILLISECOND, type Illustration, type Micros } from "#sdk";
import type { StoreMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";

/** These are clock readings, which are null until their message arrives. The replicas don't act on them. */
export interface RoundTrip {
  /** A's clock when it sends the update. */
  readonly sent: Micros | null;
  /** B's clock when it replies. */
  readonly answered: Micros | null;
  /** A's clock when the reply arrives. */
  readonly received: Micros | null;
}

export const roundTrip = defineChecks<typeof logEvents, StoreMessage>().defineMetric<RoundTrip>({
  id: "round-trip",
  current: true,
  start: () => ({ sent: null, answered: null, received: null }),
  on: {
    log: {
      "read-the-clock"(trip, { from, at, pt }, { node }) {
        if (at === null || trip.received !== null) return trip;
        if (node === "n2" && from === "n1" && trip.sent === null)
          return { ...trip, sent: at.l * MILLISECOND, answered: pt * MILLISECOND };
        const isReply = node === "n1" && from === "n2" && at.l * MILLISECOND === trip.answered;
        return isReply ? { ...trip, received: pt * MILLISECOND } : trip;
      },
    },
  },
  read: () => [],
  figure: (facts): Illustration<RoundTrip> => ({
    type: "illustration",
    name: "clock-skew/round-trip",
    title: "What time is it now? (Cristian’s algorithm)",
    facts,
  }),
});

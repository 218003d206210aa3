/** This figure records what the token bucket did with Alice's first requests, to compare it with a leaky bucket. */
import {
  defineChecks,
  MINUTE,
  numberOf,
  ruleOn,
  SECOND,
  type Illustration,
  type Micros,
  type NodeId,
} from "#sdk";
import { RATE_LIMIT } from "./gateway.ts";
import type { logEvents } from "./text.ts";

/** An arrival's time is in seconds since the start of the run. */
type Arrivals = readonly { readonly at: number; readonly isForwarded: boolean }[];

export interface FirstRequests {
  readonly arrivals: Arrivals;
  /** The bucket earns a token in this many seconds. */
  readonly interval: number;
}

const MOST_ARRIVALS = 4;

const withArrival = (all: Arrivals, client: NodeId, time: Micros, isForwarded: boolean): Arrivals =>
  client === "alice" && all.length < MOST_ARRIVALS
    ? [...all, { at: time / SECOND, isForwarded }]
    : all;

export const firstRequests = defineChecks<typeof logEvents>().defineMetric<Arrivals>({
  id: "leaky",
  start: () => [],
  on: {
    log: {
      forwarded: (all, { client }, { time }) => withArrival(all, client, time, true),
      throttled: (all, { client }, { time }) => withArrival(all, client, time, false),
    },
  },
  read: () => [],
  figure(arrivals, { settings }): Illustration<FirstRequests> | null {
    if (!ruleOn(settings, RATE_LIMIT) || settings.parameters["limiter"] !== "bucket") return null;
    return {
      type: "illustration",
      name: "api-gateway/leaky",
      title: "When do Alice’s first requests get through?",
      facts: { arrivals, interval: MINUTE / SECOND / numberOf(settings.parameters["limit"]) },
    };
  },
});

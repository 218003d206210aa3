/** Counts how all of the clients' requests ended, for the picture that compares two stores' shoppers. */
import { defineChecks, type Illustration, type Request, type Response } from "#sdk";
import type { logEvents } from "./text.ts";

export interface Totals {
  readonly served: number;
  readonly failed: number;
}

export const totals = defineChecks<typeof logEvents, Request | Response>().defineMetric<Totals>({
  id: "totals",
  current: true,
  start: () => ({ served: 0, failed: 0 }),
  on: {
    return: ({ served, failed }, { data }) =>
      data.outcome === "ok" ? { served: served + 1, failed } : { served, failed: failed + 1 },
  },
  read: () => [],
  figure: (facts): Illustration<Totals> => ({
    type: "illustration",
    name: "circuit-breaker/outcomes",
    title: "Who gets served?",
    facts,
  }),
});

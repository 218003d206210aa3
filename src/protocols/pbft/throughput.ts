/** Requests a second under each stall of the primary, beside what can be computed. */
import { defineChecks, metricValue, MILLISECOND, SECOND, type Micros, type World } from "#sdk";
import type { logEvents } from "./text.ts";
import { stallOf } from "./replica.ts";

/** The requests that began and ended under one stall. Times are simulated µs. */
export interface Tally {
  readonly stall: Micros;
  readonly requests: number;
  readonly waited: Micros;
}

export interface Throughput {
  /** When a knob or a latency was last changed. */
  readonly since: Micros;
  /** The latest last. */
  readonly tallies: readonly Tally[];
  readonly view: number;
}

const clientsIn = ({ nodes }: World): number =>
  nodes.filter(({ spec }) => spec.kind === "client").length;

/** Clients that ask again at once always have one request under way each (Little’s law). */
export const perSecond = ({ requests, waited }: Tally, world: World): number =>
  (clientsIn(world) * requests * SECOND) / waited;

/** Five hops and the stall; null where hops differ. */
function computed(stall: Micros, world: World): number | null {
  const { latency } = world.network.link(0, 1)!.conditions;
  return latency.type === "fixed"
    ? (clientsIn(world) * SECOND) / (5 * latency.value + stall)
    : null;
}

const rounded = (rate: number): number =>
  rate < 100 ? Math.round(10 * rate) / 10 : Math.round(rate);

export const throughput = defineChecks<typeof logEvents>().defineMetric<Throughput>({
  id: "throughput",
  start: () => ({ since: 0, tallies: [], view: 0 }),
  on: {
    intervention(state, { data: { what }, time }) {
      // What was measured on another network cannot stand beside what is computed for this one.
      if (what.type === "latency") return { ...state, since: time, tallies: [] };
      return what.type === "set" ? { ...state, since: time } : state;
    },
    log: { entered: (state, { view }) => (view > state.view ? { ...state, view } : state) },
    return(state, { data: { began, outcome }, time }, { settings }) {
      if (settings.parameters["workload"] !== "busy" || outcome !== "ok" || began < state.since)
        return state;
      const stall = stallOf(settings);
      const before = state.tallies.find((tally) => tally.stall === stall);
      const now = {
        stall,
        requests: (before?.requests ?? 0) + 1,
        waited: (before?.waited ?? 0) + time - began,
      };
      return { ...state, tallies: [...state.tallies.filter((tally) => tally !== before), now] };
    },
  },
  read({ tallies, view }, world) {
    const now = tallies.at(-1);
    if (!now) return [];
    return [
      metricValue("rate", "requests a second", rounded(perSecond(now, world))),
      metricValue("views", "view changes", view),
    ];
  },
  figure: ({ tallies, view }, world) => ({
    type: "table",
    title: "Requests a second",
    columns: ["measured", "computed"],
    rows: tallies.map((tally) => {
      const expected = view === 0 ? computed(tally.stall, world) : null;
      return {
        label: tally.stall === 0 ? "no stall" : `${tally.stall / MILLISECOND} ms`,
        cells: [
          { text: String(rounded(perSecond(tally, world))), tone: "leader" },
          expected === null ? null : { text: String(rounded(expected)) },
        ],
      };
    }),
    below: tallies.length > 0 ? `View changes: ${view}` : "Measured while the workload is “busy”.",
  }),
});

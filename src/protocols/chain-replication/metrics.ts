/** What a longer chain costs, how many reads it serves, and the chain as a figure. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  MILLISECOND,
  figureMetric,
  SECOND,
  durationValue,
  type Micros,
  type NodeId,
} from "#sdk";
import type { logEvents } from "./text.ts";
import type { ChainMessage } from "./messages.ts";
import { chainIn, servers } from "./invariants.ts";
import { READ_TIME, readsAnywhere } from "./server.ts";

const { defineMetric } = defineChecks<typeof logEvents, ChainMessage>();

interface Waits {
  readonly called: Readonly<Record<NodeId, Micros>>;
  /** How long the last successful operation of each kind took. */
  readonly took: Readonly<Record<string, Micros>>;
}

const latency = defineMetric<Waits>({
  id: "latency",
  start: () => ({ called: {}, took: {} }),
  on: {
    call: (waits, { node, time }) => ({ ...waits, called: { ...waits.called, [node]: time } }),
    return: ({ called, took }, { node, time, data: { outcome, operation } }) => ({
      called,
      took: outcome === "ok" ? { ...took, [operation.f]: time - called[node]! } : took,
    }),
  },
  read: ({ took }) => ["write", "read"].map((f) => durationValue(f, `last ${f}`, took[f] ?? null)),
  figure({ took }, world) {
    const n = chainIn(world).length;
    const rows = Object.entries(took).map(([f, time]) => ({
      label: f,
      cells: [
        { text: `${Math.round(time / MILLISECOND)} ms` },
        { text: `${f === "write" ? n + 1 : 2} delays` },
      ],
    }));
    if (rows.length === 0) return null;
    return { type: "table", title: `A chain of ${n}`, columns: ["measured", "computed"], rows };
  },
});

/** Each server's last batch, and its reads a second between the last two. */
type Rates = Readonly<Record<NodeId, { readonly at: Micros; readonly rate: number }>>;

const total = (rates: Rates) =>
  Math.round(Object.values(rates).reduce((sum, { rate }) => sum + rate, 0));

export const throughput = defineMetric<Rates>({
  id: "throughput",
  start: () => ({}),
  on: {
    send: {
      Reads(rates, _, { time }) {
        const recent = Object.entries(rates).filter(([, { at }]) => time - at < 0.75 * SECOND);
        return recent.length === Object.keys(rates).length ? rates : Object.fromEntries(recent);
      },
      Values(rates, { count }, { node, time }) {
        const since = time - (rates[node]?.at ?? -Infinity);
        return since === 0
          ? rates
          : { ...rates, [node]: { at: time, rate: (count * SECOND) / since } };
      },
    },
  },
  read: (rates, { settings }) =>
    settings.parameters["load"] === "on"
      ? [metricValue("reads", "reads a second", total(rates))]
      : [],
  figure(rates, world) {
    if (total(rates) === 0) return null;
    const readers = readsAnywhere(world.settings) ? chainIn(world).length : 1;
    const cells = [total(rates), (readers * SECOND) / READ_TIME].map((count) => ({
      text: String(count),
    }));
    const rows = [{ label: "whole chain", cells }];
    return { type: "table", title: "Reads a second", columns: ["measured", "computed"], rows };
  },
  plots(rates, world) {
    if (world.settings.parameters["load"] !== "on") return [];
    const names = servers.names(world);
    const bars = names.map((id, i) => [i, Math.round(rates[id]?.rate ?? 0)] as const);
    const [x, y] = [axis("server", { names }), axis("reads a second", { from: 0, to: 1200 })];
    const series = [measuredSeries("served", "served", "bars", bars)];
    return [{ id: "served", title: "Reads that each server answers", x, y, series }];
  },
});

const chain = figureMetric("chain", (world) => ({
  type: "arrows",
  arrows: chainIn(world)
    .slice(1)
    .map((to, i) => ({ from: chainIn(world)[i]!, to, tone: "plain" })),
}));

export const metrics = [latency, throughput, chain];

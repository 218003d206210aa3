/** Measures lag, delay, and who processed each event. The values describe the group `mail`. */
import {
  axis,
  defineChecks,
  formatSpan,
  measuredSeries,
  metricValue,
  nodeSelectors,
  SECOND,
  durationValue,
  numberOf,
  valueColor,
  type Micros,
  type World,
} from "#sdk";
import type { Stored } from "./broker.ts";
import type { logEvents } from "./text.ts";
import { BROKER, type Entry } from "./messages.ts";

export const MAIL = "mail";

const { defineMetric } = defineChecks<typeof logEvents>();
const brokers = nodeSelectors(BROKER);

/** Returns what the broker has on disk, even while it's down. */
export function topicIn(world: World): Stored {
  const { spec, disk } = brokers.one(world);
  return { ...(spec.config as Stored), ...disk };
}

/** Returns the number of events that the group hasn't committed. */
export function lagIn(world: World): number {
  const { logs, groups } = topicIn(world);
  return logs.reduce((sum, { length }, p) => sum + length - groups[MAIL]!.committed[p]!, 0);
}

type Lags = readonly (readonly [seconds: number, events: number])[];
const sample = (lags: Lags, _: unknown, { time }: { time: Micros }, world: World): Lags => [
  ...lags.slice(-300),
  [time / SECOND, lagIn(world)],
];

export const log = defineMetric<Lags>({
  id: "log",
  current: true,
  start: () => [],
  on: { log: { appended: sample, committed: sample } },
  read: (_, world) => [metricValue("lag", "lag, in events", lagIn(world), { kind: "current" })],
  plots(lags) {
    const [x, y] = [axis("time", { unit: "s" }), axis("events", { from: 0 })];
    const series = [measuredSeries("lag", "this run", "steps", lags)];
    return [{ id: "lag", title: "Lag: events not yet committed", x, y, series }];
  },
});

interface Deliveries {
  /** The latest events, each with the time it was appended and the nodes that processed it. */
  readonly events: readonly (Entry &
    Readonly<{ partition: number; offset: number; at: Micros; by: readonly string[] }>)[];
  /** The time from append to processing for the last event processed, or null if `events` no longer has it. */
  readonly delay: Micros | null;
  /** How many times the group processed an event, including duplicates. */
  readonly emails: number;
  /** Whether a member of the group took over a partition past an event that the group never processed. */
  readonly hasSkipped?: boolean;
  /** When the group last processed an event. */
  readonly processedAt: Micros | null;
  /** When an event was last appended, or processed by anyone. */
  readonly changedAt: Micros | null;
}

const credit = (
  all: Deliveries,
  { op }: Entry,
  { node, time }: { node: string; time: Micros },
): Deliveries => ({
  ...all,
  changedAt: time,
  events: all.events.map((it) => (it.op === op ? { ...it, by: [...it.by, node] } : it)),
});

export const processed = defineMetric<Deliveries>({
  id: "processed",
  start: () => ({ events: [], delay: null, emails: 0, processedAt: null, changedAt: null }),
  measuredAt: ({ changedAt }) => changedAt,
  on: {
    log: {
      appended: (all, entry, { time }) => ({
        ...all,
        changedAt: time,
        events: [...all.events.slice(-200), { ...entry, at: time, by: [] }],
      }),
      notified: credit,
      assigned(all, { group, partition, offset }, _, world) {
        const isMailer = (id: string) => world.node(id).spec.config === MAIL;
        const skips =
          group === MAIL &&
          all.events.some(
            (it) => it.partition === partition && it.offset < offset && !it.by.some(isMailer),
          );
        return skips ? { ...all, hasSkipped: true } : all;
      },
      processed(all, entry, event) {
        const known = all.events.find(({ op }) => op === entry.op);
        const delay = known ? event.time - known.at : null;
        return {
          ...credit(all, entry, event),
          ...(entry.group === MAIL && { delay, emails: all.emails + 1, processedAt: event.time }),
        };
      },
    },
  },
  read: ({ delay, emails, hasSkipped, processedAt }) => [
    metricValue("emails", "emails sent", emails, { tone: hasSkipped ? "bad" : "plain" }),
    durationValue("delay", "delay of the last event", delay, {
      kind: "latency",
      measuredAt: processedAt,
    }),
  ],
  figure({ events, delay }, { nodes, settings }) {
    const readers = nodes.filter(({ spec }) => ["consumer", "subscriber"].includes(spec.kind));
    const rows = readers.map(({ spec: { id } }) => ({
      label: id,
      ...(events.every(({ by }) => !by.includes(id)) && { note: "nothing" }),
      cells: events
        .slice(-4)
        .map(({ by, offset, key }) =>
          by.includes(id) ? { text: `${offset} ${key}`, epoch: valueColor(key) } : null,
        ),
    }));
    const waited = numberOf(settings.parameters["batch"]) > 1 && delay !== null;
    const below = waited && { below: `Delay of the last event: ${formatSpan(delay)}` };
    return { type: "table", title: "Who processed each event", rows, ...below };
  },
});

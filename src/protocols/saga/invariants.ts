/** What a saga promises, and what it does not: isolation. Bookings are counted from what the services do. */
import {
  firstEventId,
  defineChecks,
  disksSurvive,
  withoutEntry,
  nodeSelectors,
  withBoundedEntry,
  violated,
  type EventId,
  type ObservedEvent,
  type NodeId,
  type World,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import { nameOf, ORCHESTRATOR, SERVICE } from "./messages.ts";
import type { Orchestrator } from "./orchestrator.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();
const orchestrators = nodeSelectors<Orchestrator>(ORCHESTRATOR);
const services = nodeSelectors(SERVICE);

interface Booking {
  readonly trip: string;
  readonly node: NodeId;
  readonly event: EventId;
}
type Bookings = readonly Booking[];
type TripData = Pick<Booking, "trip">;

const plus = (all: Bookings, { trip }: TripData, { node, id }: ObservedEvent<"log">): Bookings => [
  ...all,
  { trip, node, event: id },
];

/** Whether a trip's orchestrator runs and will do no more about it. */
function isOver(trip: string, world: World): boolean {
  const own = orchestrators.all(world).find(({ spec }) => trip.startsWith(spec.config as string))!;
  const here = orchestrators.getContext(own);
  return here !== null && (own.stateName === "idle" || nameOf(here.trip) !== trip);
}

/** It remembers the bookings of trips that have not completed. */
const allOrCompensated = defineInvariant<Bookings>({
  ...invariantInfo.allOrCompensated,
  assumes: [disksSurvive],
  start: () => [],
  on: {
    log: {
      booked: plus,
      cancelled(open, { trip }, { node }) {
        const booking = open.find((entry) => entry.trip === trip && entry.node === node);
        return open.filter((entry) => entry !== booking);
      },
      completed(open, { trip }, { id }, world) {
        const missing = services
          .names(world)
          .filter(
            (node) => !open.some((booking) => booking.trip === trip && booking.node === node),
          );
        if (missing.length === 0) return open.filter((booking) => booking.trip !== trip);
        return violated({ ...verdicts.incomplete(trip, missing), nodes: missing, events: [id] });
      },
    },
  },
  step(open, step, world) {
    const first = open[0] && open.find(({ trip }) => isOver(trip, world));
    if (!first) return open;
    const left = open.filter(({ trip }) => trip === first.trip);
    const nodes = [...new Set(left.map(({ node }) => node))];
    const events = [...left.map(({ event }) => event), firstEventId(step)];
    return violated({ ...verdicts.leftBooked(first.trip, nodes), nodes, events });
  },
});

/** More bookings than two orchestrators make while a message is on its way. */
const REMEMBERED = 40;

const atMostOnce = defineInvariant<Bookings>({
  ...invariantInfo.atMostOnce,
  assumes: [disksSurvive],
  start: () => [],
  on: {
    log: {
      booked(all, data, event) {
        const { node, id } = event;
        const before = all.find((booking) => booking.trip === data.trip && booking.node === node);
        if (!before) return plus(all.slice(-REMEMBERED), data, event);
        return violated({
          ...verdicts.twice(data.trip, node),
          nodes: [node],
          events: [before.event, id],
        });
      },
    },
  },
});

/** It remembers who was turned away, by the trip that held the last place. */
const isolation = defineInvariant<ReadonlyMap<string, Booking>>({
  ...invariantInfo.isolation,
  guaranteed: () => false,
  start: () => new Map(),
  on: {
    log: {
      refused: (away, { trip, holder }, { node, id }) =>
        holder === null
          ? away
          : withBoundedEntry(away, holder, { trip, node, event: id }, REMEMBERED),
      completed: (away, { trip }) => (away.has(trip) ? withoutEntry(away, trip) : away),
      cancelled(away, { trip }, { node, id }) {
        const other = away.get(trip);
        if (other?.node !== node) return away;
        return violated({
          ...verdicts.seen(other.trip, trip, node),
          nodes: [node],
          events: [other.event, id],
        });
      },
    },
  },
});

export const invariants = [allOrCompensated, atMostOnce, isolation];

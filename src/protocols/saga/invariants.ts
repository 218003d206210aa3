/**
 * Checks a saga's guarantees, as well as isolation, which it doesn't guarantee. The checks use the services' log
 * events.
 */
import {
  firstEventId,
  defineChecks,
  disksSurvive,
  nodeSelectors,
  violated,
  checkedUnless,
  groupFault,
  type EventId,
  type ObservedEvent,
  type NodeId,
  type World,
  type LinkLimits,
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

const withBooking = (
  all: Bookings,
  { trip }: TripData,
  { node, id }: ObservedEvent<"log">,
): Bookings => [...all, { trip, node, event: id }];

/** Returns whether a trip's orchestrator is running and has stopped working on it. */
export function isOver(trip: string, world: World): boolean {
  const own = orchestrators.all(world).find(({ spec }) => trip.startsWith(spec.config as string))!;
  const context = orchestrators.getContext(own);
  return context !== null && (own.stateName === "idle" || nameOf(context.trip) !== trip);
}

/** Its state is the bookings of the trips that haven't completed. */
const allOrCompensated = defineInvariant<Bookings>({
  ...invariantInfo.allOrCompensated,
  assumes: [disksSurvive],
  start: () => [],
  on: {
    log: {
      booked: withBooking,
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

/** Returns the orchestrator's letter in a trip's name, such as the A in `A3`. */
const letterOf = (trip: string): string => trip.slice(0, 1);
const numberIn = ({ trip }: TripData): number => Number(trip.slice(1));

/**
 * How many trips are remembered for each service and orchestrator. A service ignores all but an orchestrator's latest
 * trip, so the others matter only after its disk is wiped.
 */
const REMEMBERED = 8;

interface Booked {
  /** The bookings by service and orchestrator, sorted by trip number. */
  readonly recent: ReadonlyMap<string, Bookings>;
  readonly missed: string | null;
}

const atMostOnce = defineInvariant<Booked>({
  ...invariantInfo.atMostOnce,
  assumes: [disksSurvive],
  start: () => ({ recent: new Map(), missed: null }),
  missed: ({ missed }) => missed,
  on: {
    log: {
      booked(state, data, event) {
        const { node, id } = event;
        const key = `${node} ${letterOf(data.trip)}`;
        const own = state.recent.get(key) ?? [];
        const before = own.find(({ trip }) => trip === data.trip);
        if (before)
          return violated({
            ...verdicts.twice(data.trip, node),
            nodes: [node],
            events: [before.event, id],
          });
        if (own.length === REMEMBERED && numberIn(data) < numberIn(own[0]!)) {
          const missed = `${node} booked ${data.trip} so late that the check had discarded that trip`;
          return { ...state, missed };
        }
        const sorted = withBooking(own, data, event).toSorted((a, b) => numberIn(a) - numberIn(b));
        return { ...state, recent: new Map(state.recent).set(key, sorted.slice(-REMEMBERED)) };
      },
    },
  },
});

/** A booking of a trip that hasn't ended, and the first trip that the full service refused while that booking stood. */
interface Held extends Booking {
  readonly refused?: Booking;
}

const isolation = defineInvariant<readonly Held[]>({
  ...invariantInfo.isolation,
  guaranteed: () => false,
  start: () => [],
  on: {
    log: {
      booked(held, data, event) {
        // A service ignores the cancellation of an orchestrator's earlier trip, so those bookings no longer matter.
        const isSuperseded = ({ node, trip }: Held) =>
          node === event.node && letterOf(trip) === letterOf(data.trip) && trip !== data.trip;
        return withBooking(
          held.filter((one) => !isSuperseded(one)),
          data,
          event,
        );
      },
      refused(held, { trip, holder }, { node, id }) {
        if (holder === null) return held;
        // With several seats, every open booking is a reason for the refusal, not only the latest.
        const refused = { trip, node, event: id };
        return held.map((one) =>
          one.node === node && one.trip !== trip ? { refused, ...one } : one,
        );
      },
      completed: (held, { trip }) => held.filter((one) => one.trip !== trip),
      cancelled(held, { trip }, { node, id }) {
        const own = held.find((one) => one.trip === trip && one.node === node);
        if (!own?.refused) return held.filter((one) => one !== own);
        return violated({
          ...verdicts.seen(own.refused.trip, trip, node),
          nodes: [node],
          events: [own.refused.event, id],
        });
      },
    },
  },
});

/** Describes why one of these orchestrators can't finish a saga. Any of the services may have to compensate. */
export function sagaFault(
  world: World,
  owners: readonly NodeId[],
  limits: LinkLimits,
): string | null {
  const faults = owners.flatMap((owner) =>
    services.names(world).map((id) => groupFault(world, [owner, id], limits)),
  );
  return faults.find((fault) => fault !== null) ?? null;
}

export const invariants = [
  // A saga is checked when it ends. Retries overcome any loss rate below 100%.
  checkedUnless(allOrCompensated, (world) =>
    sagaFault(world, orchestrators.names(world), { maxLoss: 0.99 }),
  ),
  atMostOnce,
  isolation,
];

/** This figure follows the flight's first bookings and cancellations, for the picture of a lost update. */
import { defineChecks, type Illustration, type NodeId } from "#sdk";
import { SERVICES, type logEvents } from "./text.ts";
import { travelerOf } from "./trip.ts";

export interface SeatChange {
  readonly traveler: NodeId;
  readonly isUndo: boolean;
  /** Each entry is a seat's trip after the change, or null if its booking was canceled. */
  readonly seats: readonly ({ readonly trip: string; readonly guest: NodeId } | null)[];
}

type Changes = readonly SeatChange[];

const MAX_CHANGES = 3;

function withChange(changes: Changes, node: NodeId, trip: string, isUndo: boolean): Changes {
  if (node !== SERVICES[0] || changes.length === MAX_CHANGES) return changes;
  const traveler = travelerOf(trip);
  const before = changes.at(-1)?.seats ?? [];
  const held = before.findIndex((seat) => seat?.trip === trip);
  const seats = isUndo
    ? before.map((seat, i) => (i === held ? null : seat))
    : [...before, { trip, guest: traveler }];
  return [...changes, { traveler, isUndo, seats }];
}

export const lostUpdate = defineChecks<typeof logEvents>().defineMetric<Changes>({
  id: "lost-update",
  start: () => [],
  on: {
    log: {
      booked: (changes, { trip }, { node }) => withChange(changes, node, trip, false),
      cancelled: (changes, { trip }, { node }) => withChange(changes, node, trip, true),
    },
  },
  read: () => [],
  figure: (facts): Illustration<Changes> => ({
    type: "illustration",
    name: "saga/overwritten",
    title: "Two ways to undo a booking",
    facts,
  }),
});

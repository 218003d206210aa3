/**
 * A service that takes part in sagas. Each booking and each cancellation is a local transaction, which commits at once. In the same
 * write it remembers what it has done for the trip: so it recognises a repeated message, and a booking that comes after its
 * cancellation. An orchestrator runs one saga at a time, so its latest trip is all that has to be remembered.
 */
import {
  happens,
  listProtocol,
  ruleOn,
  numberOf,
  type Boot,
  type NodeId,
  type Received,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { nameOf, type Answer, type Book, type Cancel, type SagaMessage } from "./messages.ts";

export interface ServiceConfig {
  /** Its place in a saga, from 1. */
  readonly step: number;
  /** How many places it has; null: enough for everybody. */
  readonly places: number | null;
}

/** What it has done for a trip. */
export interface Done {
  readonly number: number;
  readonly answer: Answer["type"];
  /** How many places the trip holds: more than one only where steps are not idempotent. */
  readonly held: number;
}

/** What is on disk. */
export interface Stored {
  /** Places that all trips hold together. */
  readonly booked: number;
  /** The trip that has booked last. */
  readonly latest: string | null;
  /** By the orchestrator's letter. */
  readonly trips: Readonly<Record<string, Done>>;
}

export interface Service extends Settings, Stored, ServiceConfig {
  readonly id: NodeId;
}

type Request = Book | Cancel;

function start({ id, config, settings, disk }: Boot): Service {
  return {
    id,
    ...settings,
    ...(config as ServiceConfig),
    booked: 0,
    latest: null,
    trips: {},
    ...disk,
  };
}

function doneFor({ trips }: Service, { trip }: Request): Done | null {
  const done = trips[trip.letter];
  return done?.number === trip.number ? done : null;
}

const isFull = ({ booked, places }: Service): boolean => places !== null && booked >= places;
const isClosed = ({ parameters, id }: Service): boolean => parameters["sold-out"] === id;
const isSoldOut = (here: Service): boolean => isFull(here) || isClosed(here);

const { machine, assign, log, persist, reply } = listProtocol<
  Service,
  typeof logEvents,
  SagaMessage
>()({
  guards: {
    "of an earlier trip": ({ trips }, { trip }: Request) =>
      trip.number < (trips[trip.letter]?.number ?? 0),
    "was cancelled": (here, book: Book) =>
      ruleOn(here, "remember-cancel") && doneFor(here, book)?.answer === "Cancelled",
    "answered before": (here, book: Book) =>
      ruleOn(here, "idempotent-steps") &&
      (doneFor(here, book)?.answer ?? "Cancelled") !== "Cancelled",
    "cannot do it": (here, { random }: Received<Book>) =>
      isSoldOut(here) || happens(random, numberOf(here.parameters["failures"]) / 100),
    "holds a place": (here, cancel: Cancel) => (doneFor(here, cancel)?.held ?? 0) > 0,
    "is sold out": isSoldOut,
    "has places": (here) => !isSoldOut(here),
  },
  delays: {},
});

const tripData = (_: Service, { trip }: Request) => ({ trip: nameOf(trip) });
const answer = reply((here, request: Request) => ({
  type: doneFor(here, request)!.answer,
  trip: request.trip,
}));

/** One local transaction: so many places are taken, and the answer is remembered. */
const commit = (type: Answer["type"], places: -1 | 0 | 1) => [
  assign((here, request: Request) => {
    const { letter, number } = request.trip;
    const held = (doneFor(here, request)?.held ?? 0) + places;
    return {
      booked: here.booked + places,
      latest: places > 0 ? nameOf(request.trip) : here.latest,
      trips: { ...here.trips, [letter]: { number, answer: type, held } },
    };
  }),
  persist(({ booked, latest, trips }) => ({ booked, latest, trips })),
  answer,
];

/** The other trip whose booking is the only reason to refuse this one, if there is one. */
function holderAgainst(here: Service, { trip }: Book): string | null {
  return isFull(here) && !isClosed(here) && here.latest !== nameOf(trip) ? here.latest : null;
}

const refused = log("refused", (here, book: Book) => ({
  ...tripData(here, book),
  holder: holderAgainst(here, book),
}));

export const service = machine({
  id: "service",
  context: ({ input }) => start(input),
  initial: "open",
  on: {
    Book: [
      { guard: "of an earlier trip" },
      { guard: "was cancelled", actions: log("too-late", tripData) },
      { guard: "answered before", actions: [log("repeated", tripData), answer] },
      { guard: "cannot do it", actions: [refused, ...commit("Refused", 0)] },
      { actions: [...commit("Booked", 1), log("booked", tripData)] },
    ],
    Cancel: [
      { guard: "of an earlier trip" },
      { guard: "holds a place", actions: [...commit("Cancelled", -1), log("cancelled", tripData)] },
      { actions: [...commit("Cancelled", 0), log("nothing-to-cancel", tripData)] },
    ],
  },
  states: {
    open: { always: { guard: "is sold out", target: "soldOut" } },
    soldOut: { always: { guard: "has places", target: "open" } },
  },
});

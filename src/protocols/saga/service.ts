/**
 * A service that takes part in sagas. Each booking or cancellation is a local transaction that commits immediately.
 * The same write records the answer, so the service can recognize a repeated message, or a booking that arrives after
 * its cancellation. An orchestrator runs one saga at a time, so only its latest trip has to be recorded.
 */
import {
  happens,
  protocol,
  type ProtocolNode,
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
  /** The service's position in the saga, starting at 1. */
  readonly step: number;
  /** The capacity, or null if it's unlimited. */
  readonly places: number | null;
}

/** What the service did for one trip. */
export interface TripRecord {
  readonly number: number;
  readonly answer: Answer["type"];
  /** How many bookings the trip has. It can exceed 1 only if steps aren't idempotent. */
  readonly held: number;
}

/** What is on disk. */
export interface Stored {
  /** The total number of bookings. */
  readonly booked: number;
  /** The trip that booked most recently. */
  readonly latest: string | null;
  /** The latest trip of each orchestrator, by its letter. */
  readonly trips: Readonly<Record<string, TripRecord>>;
}

export interface Service extends Settings, Stored, ServiceConfig {
  readonly id: NodeId;
}

type Request = Book | Cancel;

function start({ id, config, settings }: Boot): Service {
  return {
    id,
    ...settings,
    ...(config as ServiceConfig),
    booked: 0,
    latest: null,
    trips: {},
  };
}

function recordOf({ trips }: Service, { trip }: Request): TripRecord | null {
  const record = trips[trip.letter];
  return record?.number === trip.number ? record : null;
}

const isFull = ({ booked, places }: Service): boolean => places !== null && booked >= places;
const isClosed = ({ parameters, id }: Service): boolean => parameters["sold-out"] === id;
const isSoldOut = (context: Service): boolean => isFull(context) || isClosed(context);

const { machine, action } = protocol<SagaMessage, typeof logEvents, Service>()({
  initialContext: start,
  durable: ["booked", "latest", "trips"],
  guards: {
    "is for an old trip": ({ trips }, { trip }: Request) =>
      trip.number < (trips[trip.letter]?.number ?? 0),
    "was canceled": (context, book: Book) =>
      ruleOn(context, "remember-cancel") && recordOf(context, book)?.answer === "Cancelled",
    "answered before": (context, book: Book) =>
      ruleOn(context, "idempotent-steps") &&
      (recordOf(context, book)?.answer ?? "Cancelled") !== "Cancelled",
    "must refuse": (context, { random }: Received<Book>) =>
      isSoldOut(context) || happens(random, numberOf(context.parameters["failures"]) / 100),
    "has a booking": (context, cancel: Cancel) => (recordOf(context, cancel)?.held ?? 0) > 0,
    "is sold out": isSoldOut,
    "has capacity": (context) => !isSoldOut(context),
  },
});

/** Runs one local transaction, which changes the number of bookings and records the answer, and then replies. */
function commit(
  node: ProtocolNode<SagaMessage, typeof logEvents, Service>,
  request: Request,
  answer: Answer["type"],
  change: -1 | 0 | 1,
): void {
  const { booked, latest, trips } = node.context;
  const { trip } = request;
  const held = (recordOf(node.context, request)?.held ?? 0) + change;
  node.assign({
    booked: booked + change,
    latest: change > 0 ? nameOf(trip) : latest,
    trips: { ...trips, [trip.letter]: { number: trip.number, answer, held } },
  });
  node.persist();
  node.reply({ type: answer, trip });
}

/** Returns the other trip whose booking is the only reason to refuse this one, or null. */
function holderAgainst(context: Service, { trip }: Book): string | null {
  return isFull(context) && !isClosed(context) && context.latest !== nameOf(trip)
    ? context.latest
    : null;
}

const book = action((node, request: Book) => {
  commit(node, request, "Booked", 1);
  node.log("booked", { trip: nameOf(request.trip) });
});

const refuse = action((node, request: Book) => {
  node.log("refused", { trip: nameOf(request.trip), holder: holderAgainst(node.context, request) });
  commit(node, request, "Refused", 0);
});

const repeatAnswer = action((node, request: Book) => {
  node.log("repeated", { trip: nameOf(request.trip) });
  node.reply({ type: recordOf(node.context, request)!.answer, trip: request.trip });
});

const ignoreLateStep = action((node, { trip }: Book) =>
  node.log("too-late", { trip: nameOf(trip) }),
);

const cancel = action((node, request: Cancel) => {
  commit(node, request, "Cancelled", -1);
  node.log("cancelled", { trip: nameOf(request.trip) });
});

const recordCancellation = action((node, request: Cancel) => {
  commit(node, request, "Cancelled", 0);
  node.log("nothing-to-cancel", { trip: nameOf(request.trip) });
});

export const service = machine({
  id: "service",
  initial: "open",
  on: {
    Book: [
      { guard: "is for an old trip" },
      { guard: "was canceled", actions: ignoreLateStep },
      { guard: "answered before", actions: repeatAnswer },
      { guard: "must refuse", actions: refuse },
      { actions: book },
    ],
    Cancel: [
      { guard: "is for an old trip" },
      { guard: "has a booking", actions: cancel },
      { actions: recordCancellation },
    ],
  },
  states: {
    open: { always: { guard: "is sold out", target: "soldOut" } },
    soldOut: { always: { guard: "has capacity", target: "open" } },
  },
});

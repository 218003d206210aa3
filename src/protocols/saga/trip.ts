/** Collects the facts for the picture of the travel agency: the agents' logs, the services' records, and the bill. */
import {
  defineChecks,
  metricValue,
  nodeSelectors,
  ruleOn,
  type Illustration,
  type NodeId,
  type VisualMetric,
  type World,
} from "#sdk";
import { nameOf, ORCHESTRATOR, SERVICE } from "./messages.ts";
import type { Orchestrator, Saga } from "./orchestrator.ts";
import type { ServiceConfig, Stored } from "./service.ts";
import { SERVICES, type logEvents } from "./text.ts";

/** What each step costs, in dollars. The picture has room for this many steps. */
const PRICES = [400, 300, 100, 80, 120];
const ANSWERS = { Booked: "booked", Refused: "refused", Cancelled: "canceled" };
const MAX_ENTRIES = 40;

export interface Stop {
  readonly id: NodeId;
  readonly price: number;
  /** The traveler for each booking that the service holds. */
  readonly guests: readonly NodeId[];
  /** What it remembers about each agent's latest trip, such as `A1 booked`. */
  readonly records: readonly string[];
  readonly isSoldOut: boolean;
  /** How often it has charged and refunded the first traveler for her latest trip. */
  readonly charges: number;
  readonly refunds: number;
  /** How many of those charges came after the trip's compensation. */
  readonly lateCharges: number;
  /** How many of her booking requests it has recognized as repeats. */
  readonly repeats: number;
  readonly hasRefused: boolean;
  /** Whether it has received that trip's compensation. */
  readonly isCompensated: boolean;
  /** Why it just got a booking request and booked nothing, if it did. */
  readonly ignored: "repeated" | "too-late" | null;
  /** Only the lab has these facts, which cover both travelers. */
  readonly lab?: {
    /** The service's answer to each agent's latest trip, and how many bookings it holds for that trip. */
    readonly legs: readonly { readonly answer: string | null; readonly held: number }[];
    /** The bookings that belong to no completed or running trip. */
    readonly leftBehind: number;
  };
}

export interface Agent {
  readonly id: NodeId;
  readonly client: NodeId;
  /** The saga log on its disk, in words. */
  readonly log: string;
  readonly isCalledOff: boolean;
  /** Whether it has crashed during the latest trip. The lab leaves this out. */
  readonly hasCrashed?: boolean;
  /** Whether it restarted with an empty log, although its traveler has paid for part of a trip. */
  readonly hasForgotten?: boolean;
  /** The services whose state it can tell from that log. */
  readonly knows: readonly NodeId[];
}

export interface Agency {
  /** The second agent appears only in the lab, or when the travelers compete for seats. */
  readonly agents: readonly Agent[];
  readonly stops: readonly Stop[];
  readonly paid: number;
  /** Whether the first traveler pays twice for something, or pays for a trip that is over or forgotten. */
  readonly isOvercharged: boolean;
  readonly isLab?: boolean;
  /** The first agent's log entries for a trip that is going forward. Only scenes about the log have them. */
  readonly entries?: readonly string[];
}

type Deed =
  | "booked"
  | "refused"
  | "repeated"
  | "too-late"
  | "cancelled"
  | "nothing-to-cancel"
  | "failed"
  | "crashed";
type Entries = readonly { readonly node: NodeId; readonly deed: Deed }[];

/** The first traveler has the trips A1, A2, and so on, and the second has B1 and B2. */
export const travelerOf = (trip: string): NodeId => (trip.startsWith("A") ? "c1" : "c2");

const record =
  (deed: Deed) =>
  (entries: Entries, { trip }: { readonly trip: string }, { node }: { readonly node: NodeId }) =>
    travelerOf(trip) === "c1" ? [...entries, { node, deed }].slice(-MAX_ENTRIES) : entries;

const countOf = (entries: Entries, id: NodeId, wanted: Deed): number =>
  entries.filter(({ node, deed }) => node === id && deed === wanted).length;
const hasFailed = (entries: Entries): boolean => entries.some(({ deed }) => deed === "failed");
const owed = (entries: Entries): number =>
  PRICES.reduce(
    (sum, price, i) =>
      sum +
      price *
        (countOf(entries, SERVICES[i]!, "booked") - countOf(entries, SERVICES[i]!, "cancelled")),
    0,
  );
const isOvercharged = (entries: Entries): boolean =>
  SERVICES.some((id) => countOf(entries, id, "booked") > 1) ||
  (hasFailed(entries) && owed(entries) > 0);

function agentOf(number: number, world: World): Agent {
  const id = `o${number}`;
  const saga = world.node(id).disk["log"] as Saga | null | undefined;
  const client = `c${number}`;
  if (!saga) return { id, client, log: "empty", isCalledOff: false, knows: [] };
  const verb = { booking: "book", compensating: "undo", completed: null, failed: null }[saga.phase];
  const isCalledOff = saga.phase === "failed";
  return {
    id,
    client,
    knows: SERVICES.filter((_, i) => (verb === "book" ? i < saga.step : i !== saga.step)),
    log: verb ? `${verb} ${SERVICES[saga.step]}` : isCalledOff ? "called off" : saga.phase,
    isCalledOff,
  };
}

function stopOf(id: NodeId, price: number, entries: Entries, world: World): Stop {
  const { disk, spec } = world.node(id);
  const { trips = {}, booked = 0 } = disk as Partial<Stored>;
  const latest = Object.entries(trips).map(([letter, trip]) => ({ ...trip, letter }));
  const remembered = latest.filter(
    ({ answer }) => answer !== "Cancelled" || ruleOn(world.settings, "remember-cancel"),
  );
  const count = (deed: Deed) => countOf(entries, id, deed);
  const last = entries.at(-1)?.node === id && entries.at(-1)!.deed;
  const undoneAt = entries.findLastIndex(
    ({ node, deed }) => node === id && (deed === "cancelled" || deed === "nothing-to-cancel"),
  );
  return {
    id,
    price,
    guests: latest.flatMap(({ letter, held }) =>
      Array.from({ length: held }, () => travelerOf(letter)),
    ),
    records: remembered.map((trip) => `${nameOf(trip)} ${ANSWERS[trip.answer]}`),
    isSoldOut:
      world.settings.parameters["sold-out"] === id ||
      booked >= ((spec.config as ServiceConfig).places ?? Infinity),
    charges: count("booked"),
    refunds: count("cancelled"),
    lateCharges: undoneAt < 0 ? 0 : countOf(entries.slice(undoneAt), id, "booked"),
    repeats: count("repeated"),
    hasRefused: count("refused") > 0,
    isCompensated: undoneAt >= 0,
    ignored: last === "repeated" || last === "too-late" ? last : null,
  };
}

/** Follows the first traveler's latest trip, and measures what she has paid for it. */
export const trip = defineChecks<typeof logEvents>().defineMetric<Entries>({
  id: "trip",
  start: () => [],
  on: {
    crash: (entries, { node }) =>
      [...entries, { node, deed: "crashed" as const }].slice(-MAX_ENTRIES),
    log: {
      begun: (entries, data) => (travelerOf(data.trip) === "c1" ? [] : entries),
      booked: record("booked"),
      refused: record("refused"),
      repeated: record("repeated"),
      "too-late": record("too-late"),
      cancelled: record("cancelled"),
      "nothing-to-cancel": record("nothing-to-cancel"),
      failed: record("failed"),
    },
  },
  read(entries) {
    const isRefunded = owed(entries) === 0 && hasFailed(entries);
    const tone = isOvercharged(entries) ? "bad" : isRefunded ? "good" : "plain";
    return [
      metricValue("paid", "paid for the latest trip", owed(entries), {
        unit: "$",
        tone,
        kind: "current",
      }),
    ];
  },
  figure(entries, world): Illustration<Agency> {
    const services = world.nodes
      .filter(({ spec }) => spec.kind === SERVICE)
      .slice(0, PRICES.length);
    const isContested = (services[0]!.spec.config as ServiceConfig).places !== null;
    const { disk, status } = world.node("o1");
    const isForgotten =
      countOf(entries, "o1", "crashed") > 0 &&
      status !== "crashed" &&
      !disk["log"] &&
      owed(entries) > 0;
    return {
      type: "illustration",
      name: "saga/agency",
      title: isContested ? "Two travelers, one seat" : "The trip so far",
      facts: {
        agents: (isContested ? [1, 2] : [1]).map((number) => ({
          ...agentOf(number, world),
          hasCrashed: countOf(entries, `o${number}`, "crashed") > 0,
          hasForgotten: number === 1 && isForgotten,
        })),
        stops: services.map(({ spec }, i) => stopOf(spec.id, PRICES[i]!, entries, world)),
        paid: owed(entries),
        isOvercharged: isForgotten || isOvercharged(entries),
      },
    };
  },
});

/** Draws the same trip, and reveals the saga log. */
export const loggedTrip: VisualMetric<Entries> = {
  ...trip,
  id: "logged-trip",
  read: () => [],
  figure(state, world) {
    const picture = trip.figure!(state, world) as Illustration<Agency>;
    const saga = world.node("o1").disk["log"] as Saga | null | undefined;
    const earlier = saga?.phase === "booking" ? SERVICES.slice(0, saga.step) : [];
    const { agents, stops } = picture.facts;
    const current = saga?.phase === "booking" ? `${SERVICES[saga.step]} started` : agents[0]!.log;
    const entries =
      saga?.phase === "completed"
        ? stops.map(({ id }) => `${id} done`)
        : [...earlier.map((id) => `${id} done`), current];
    return { ...picture, facts: { ...picture.facts, entries } };
  },
};

/** Draws only the hotel's part of the same trip. */
export const guestBook: VisualMetric<Entries> = {
  ...trip,
  id: "guest-book",
  read: () => [],
  figure(state, world): Illustration<Stop> | null {
    const hotel = (trip.figure!(state, world) as Illustration<Agency>).facts.stops[1];
    if (!hotel) return null;
    return {
      type: "illustration",
      name: "saga/guestbook",
      title: "The hotel’s guest book",
      facts: hotel,
    };
  },
};

const orchestrators = nodeSelectors<Orchestrator>(ORCHESTRATOR);

function labStopOf(id: NodeId, completed: number, world: World): Stop {
  const { trips = {}, booked = 0 } = world.node(id).disk as Partial<Stored>;
  const legs = orchestrators.all(world).map((node) => {
    const record = trips[node.spec.config as string];
    const latest = record?.number === node.disk["lastTrip"] ? record : undefined;
    const saga =
      orchestrators.getContext(node)?.saga ?? (node.disk["log"] as Saga | null | undefined);
    const isRunning = saga?.phase === "booking" || saga?.phase === "compensating";
    return { answer: latest ? ANSWERS[latest.answer] : null, held: latest?.held ?? 0, isRunning };
  });
  const pending = legs.reduce((sum, { held, isRunning }) => sum + (isRunning ? held : 0), 0);
  return {
    ...stopOf(id, 0, [], world),
    guests: legs.flatMap(({ held }, i) => (held > 0 ? [`c${i + 1}`] : [])),
    lab: { legs, leftBehind: Math.max(0, booked - completed - pending) },
  };
}

/** Follows both travelers' latest trips. Its state is the number of completed trips, which each use one booking per service. */
export const labTrips = defineChecks<typeof logEvents>().defineMetric<number>({
  id: "lab-trips",
  start: () => 0,
  on: { log: { completed: (count) => count + 1 } },
  read: () => [],
  figure(completed, world): Illustration<Agency> | null {
    const services = nodeSelectors(SERVICE).names(world);
    if (services.length > PRICES.length) return null;
    return {
      type: "illustration",
      name: "saga/agency",
      title: "Each traveler’s latest trip",
      facts: {
        agents: [1, 2].map((number) => agentOf(number, world)),
        stops: services.map((id) => labStopOf(id, completed, world)),
        paid: 0,
        isOvercharged: false,
        isLab: true,
      },
    };
  },
});

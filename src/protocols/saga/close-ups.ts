/** Close-ups of Alice's trip and bill, of the fight for the last seat, of choreography, and of how all trips end. */
import {
  defineChecks,
  figureMetric,
  metricValue,
  plural,
  ruleOn,
  valueColor,
  type Card,
  type Cards,
  type NodeId,
  type ObservedEvent,
  type Token,
} from "#sdk";
import { tally, type Tally } from "./metrics.ts";
import type { Saga } from "./orchestrator.ts";
import type { logEvents } from "./text.ts";
import { INKS } from "./view.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** The first three steps of a trip. Their prices, in dollars, appear only on the bill. */
const STEPS = [
  { id: "flight", emblem: "airplane-departure", price: 400 },
  { id: "hotel", emblem: "hotel", price: 300 },
  { id: "car", emblem: "minibus", price: 100 },
];
const BOOKED = { epoch: valueColor(INKS.Booked) };
const UNDONE = { epoch: valueColor(INKS.Cancelled) };

/** The first traveler has the trips A1, A2, and so on, and the second has B1 and B2. */
const travelerOf = (trip: string): NodeId => (trip.startsWith("A") ? "c1" : "c2");

type Deed =
  | "booked"
  | "refused"
  | "repeated"
  | "too-late"
  | "cancelled"
  | "nothing-to-cancel"
  | "failed";
interface Entry {
  readonly node: NodeId;
  readonly trip: string;
  readonly deed: Deed;
}
type Entries = readonly Entry[];

/** Returns a handler that records a log event, if it passes the filter. */
const record =
  (deed: Deed, isWanted: (entry: Entry, entries: Entries) => boolean, kept = 40) =>
  (
    entries: Entries,
    { trip }: { readonly trip: string },
    { node }: ObservedEvent<"log">,
  ): Entries =>
    isWanted({ node, trip, deed }, entries)
      ? [...entries, { node, trip, deed }].slice(-kept)
      : entries;

const countOf = (entries: Entries, id: NodeId, wanted: Deed): number =>
  entries.filter(({ node, deed }) => node === id && deed === wanted).length;
const owed = (entries: Entries): number =>
  STEPS.reduce(
    (sum, { id, price }) =>
      sum + price * (countOf(entries, id, "booked") - countOf(entries, id, "cancelled")),
    0,
  );
const isOvercharged = (entries: Entries): boolean =>
  STEPS.some(({ id }) => countOf(entries, id, "booked") > 1) ||
  (entries.some(({ deed }) => deed === "failed") && owed(entries) > 0);

/** Returns the cards of a step and its compensation. */
function stepCards(
  entries: Entries,
  { id, emblem, price }: (typeof STEPS)[number],
  i: number,
  remembers: boolean,
): [Card, Card | null] {
  const count = (deed: Deed) => countOf(entries, id, deed);
  const [times, title] = [count("booked"), `T${i + 1}`];
  const step: Card =
    times > 1
      ? { severity: "bad", stamp: `${times} × $${price}` }
      : times === 1
        ? {
            ...BOOKED,
            severity: "good",
            stamp: count("repeated") > 0 ? `still $${price}` : `$${price}`,
          }
        : count("refused") > 0
          ? { state: "idle", severity: "bad", stamp: "refused" }
          : count("too-late") > 0
            ? { state: "idle", stamp: "ignored" }
            : { state: "open" };
  const isUndone = times === 1 && count("cancelled") > 0;
  const note = remembers ? "noted" : "$0";
  const refund =
    count("cancelled") > 0 ? `−$${price}` : count("nothing-to-cancel") > 0 ? note : null;
  return [
    {
      title,
      emblem,
      ...(isUndone ? { state: "idle", stamp: "undone" } : step),
      ...(i > 0 && { link: { sign: "to" } }),
    },
    refund ? { title: `C${i + 1}: ${refund}`, ...UNDONE } : null,
  ];
}

const ofFirstTraveler = (deed: Deed) => record(deed, ({ trip }) => travelerOf(trip) === "c1");

/** Shows the first traveler's latest trip: its steps, the compensations below them, and what she has paid. */
export const bill = defineMetric<Entries>({
  id: "bill",
  start: () => [],
  on: {
    log: {
      begun: (entries, { trip }) => (travelerOf(trip) === "c1" ? [] : entries),
      booked: ofFirstTraveler("booked"),
      refused: ofFirstTraveler("refused"),
      repeated: ofFirstTraveler("repeated"),
      "too-late": ofFirstTraveler("too-late"),
      cancelled: ofFirstTraveler("cancelled"),
      "nothing-to-cancel": ofFirstTraveler("nothing-to-cancel"),
      failed: ofFirstTraveler("failed"),
    },
  },
  read(entries) {
    const isRefunded = owed(entries) === 0 && entries.some(({ deed }) => deed === "failed");
    const tone = isOvercharged(entries) ? "bad" : isRefunded ? "good" : "plain";
    return [
      metricValue("paid", "dollars paid for the latest trip", owed(entries), {
        tone,
        kind: "current",
      }),
    ];
  },
  figure(entries, { settings }) {
    const remembers = ruleOn(settings, "remember-cancel");
    const columns = STEPS.map((step, i) => stepCards(entries, step, i, remembers));
    const undone = columns.map(
      ([, card], i): Card | null =>
        card && { ...card, ...(columns[i - 1]?.[1] && { link: { sign: "from" } }) },
    );
    return {
      type: "cards",
      title: `c1’s bill: $${owed(entries)}`,
      rows: [
        { cards: columns.map(([step]) => step) },
        ...(undone.some(Boolean) ? [{ cards: undone }] : []),
      ],
    };
  },
});

/** Shows how far the first orchestrator's log says that its saga has gotten on the way forward. */
export const sagaLog = figureMetric("log", (world) => {
  const saga = world.node("o1").disk["log"] as Saga | null | undefined;
  if (saga && saga.phase !== "booking" && saga.phase !== "completed") return null;
  const current = saga?.phase === "completed" ? STEPS.length : (saga?.step ?? -1);
  const cards = STEPS.map(({ emblem }, i): Card => ({
    title: `T${i + 1}`,
    emblem,
    ...(i > 0 && { link: { sign: "to" } }),
    ...(i < current
      ? { ...BOOKED, severity: "good", stamp: "done" }
      : i === current
        ? { state: "current", severity: "warning", stamp: "no reply" }
        : { state: "open" }),
  }));
  return { type: "cards", title: "o1’s saga log, on disk", rows: [{ cards }] };
});

/** Diagrams a saga with no orchestrator: bookings pass forward, and a refusal passes back. */
export const choreography = figureMetric("choreography", () => {
  const last = STEPS.length - 1;
  const forward = STEPS.map(({ id, emblem }, i): Card => ({
    title: id,
    emblem,
    ...BOOKED,
    ...(i > 0 && { link: { sign: "to", text: "booked" } }),
  }));
  const backward = STEPS.map(({ id, emblem }, i): Card => ({
    title: id,
    emblem,
    ...(i === last ? { severity: "bad" } : UNDONE),
    ...(i > 0 && { link: { sign: "from", text: i === last ? "refused" : "canceled" } }),
  }));
  return {
    type: "cards",
    title: "Each service tells its neighbor",
    rows: [
      { label: "Book", cards: forward },
      { label: "Undo", cards: backward },
    ],
  };
});

const atFlight = (deed: Deed) => record(deed, ({ node }) => node === "flight", 3);

/** Shows the flight's last three transactions as a comic strip. */
export const lastSeat = defineMetric<Entries>({
  id: "seat",
  start: () => [],
  on: {
    log: {
      booked: atFlight("booked"),
      refused: atFlight("refused"),
      cancelled: atFlight("cancelled"),
    },
  },
  read: () => [],
  figure(entries) {
    const cards = [0, 1, 2].map((i): Card => {
      const link = i > 0 && ({ link: { sign: "to" } } as const);
      if (!entries[i]) return { title: "Next", value: "?", state: "open", ...link };
      const { trip, deed } = entries[i];
      const panel = { title: travelerOf(trip), emblem: "seat", ...link };
      if (deed === "booked") return { ...panel, ...BOOKED, severity: "good", stamp: "takes it" };
      if (deed === "refused")
        return { ...panel, emblem: "no-entry", severity: "bad", stamp: "too late" };
      return { ...panel, ...UNDONE, stamp: "gives it back" };
    });
    return { type: "cards", title: "The last seat on the plane", rows: [{ cards }] };
  },
});

/** The most pictures in one group of trips. */
const MAX_PICTURES = 100;

function tripOutcomes({ trips, failed, compensated }: Tally): Cards {
  const groups = [
    { label: "Booked", count: trips - failed, emblem: "beach-with-umbrella", color: BOOKED },
    { label: "Compensated", count: compensated, emblem: "money-with-wings", color: UNDONE },
    {
      label: "Refused at T1, nothing to undo",
      count: Math.max(0, failed - compensated),
      emblem: "no-entry",
      color: {},
    },
  ];
  return {
    type: "cards",
    title: plural(trips, "{n} trip so far", "{n} trips so far"),
    rows: groups.map(({ label, count, emblem, color }) => ({
      cards: [
        {
          title: `${label}: ${Math.round((100 * count) / Math.max(1, trips))}%`,
          ...color,
          tokens: Array.from({ length: Math.min(count, MAX_PICTURES) }, (): Token => ({ emblem })),
          tokensPerLine: 12,
        },
      ],
    })),
  };
}

/** Draws a picture for each trip, grouped by how it ended. */
export const outcomes = { ...tally, id: "outcomes", read: () => [], figure: tripOutcomes };

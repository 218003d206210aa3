/** Describes how the orchestrators, the services, and their messages are drawn. */
import {
  clientRenderer,
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type Glyph,
  type MessageStyle,
  type MessageStyles,
  type NodeRenderer,
  type StateStyle,
  type StoredRow,
  type Tone,
} from "#sdk";
import { logEvents, SERVICES } from "./text.ts";
import { nameOf, ORCHESTRATOR, SERVICE, type SagaMessage, type Trip } from "./messages.ts";
import type { Orchestrator, Saga } from "./orchestrator.ts";
import type { Service, Stored } from "./service.ts";

/** The values that color each answer. Consecutive integers always get different colors. */
const INKS = { Cancelled: "0", Refused: "1", pending: "2", Booked: "5" };

const style = (
  glyph: Glyph,
  tone: Tone,
  legend: string,
  value?: string,
): MessageStyle<{ readonly trip: Trip }> => ({
  glyph,
  tone,
  legend,
  // A request reads “book A1,” and its reply reads “A1 booked.”
  label: ({ trip }) =>
    ["book", "cancel"].includes(legend) ? `${legend} ${nameOf(trip)}` : `${nameOf(trip)} ${legend}`,
  ...(value !== undefined && { varies: () => ({ value }) }),
});

const messages: MessageStyles<SagaMessage> = {
  Book: style("square", "leader", "book"),
  Booked: style("circle", "follower", "booked", INKS.Booked),
  Refused: style("cross", "follower", "refused", INKS.Refused),
  Cancel: style("triangle", "candidate", "cancel", INKS.Cancelled),
  Cancelled: style("ring", "candidate", "canceled", INKS.Cancelled),
};
const message = createMessageRenderer(messages);

const idle: StateStyle = { role: "idle", tone: "leader", shape: "square", legend: "orchestrator" };
const orchestratorStyles = {
  recovering: idle,
  forward: idle,
  backward: idle,
  idle,
  booking: { ...idle, role: "booking", ring: "timeout" },
  compensating: {
    role: "compensating",
    tone: "candidate",
    shape: "square",
    ring: "timeout",
    legend: "compensating",
  },
} satisfies Record<string, StateStyle>;

const isOpen = ({ phase }: Saga): boolean => phase === "booking" || phase === "compensating";
const describeSaga = (saga: Saga): string =>
  isOpen(saga) ? `${saga.phase} step ${saga.step + 1}` : saga.phase;

function sagaRow({ phase, step }: Saga): StoredRow {
  if (phase === "completed") return { value: INKS.Booked, text: phase };
  if (phase === "failed") return { value: INKS.Refused, text: phase };
  return phase === "booking"
    ? { value: INKS.pending, text: `book ${SERVICES[step]}` }
    : { value: INKS.Cancelled, text: `undo ${SERVICES[step]}` };
}

const orchestrator = createRenderer<Orchestrator, Pick<Orchestrator, "log">>({
  body: "server",
  room: { rows: 1 },
  stateStyles: orchestratorStyles,
  logEvents,
  message,
  help: {
    "saga log":
      "The progress of the latest saga. After a crash, the orchestrator resumes from this point.",
    attempts: "How many times the current message has been sent.",
  },
  view({ trip, saga, attempts, rules }) {
    if (!saga) return {};
    const isDurable = rules["durable-orchestrator"] !== false;
    const storage = isDurable ? onDisk : inMemory;
    return {
      caption: `trip ${nameOf(trip)}${attempts > 1 ? `, try ${attempts}` : ""}`,
      rows: [{ ...sagaRow(saga), pending: !isDurable }],
      fields: [...storage({ "saga log": describeSaga(saga) }), ...inMemory({ attempts })],
    };
  },
  down: ({ log: saga }) => ({
    rows: saga ? [sagaRow(saga)] : [],
    cells:
      saga && isOpen(saga)
        ? [{ text: `step ${saga.step + 1}`, settled: false, title: describeSaga(saga) }]
        : [],
    fields: onDisk({ "saga log": saga ? describeSaga(saga) : "empty" }),
  }),
});

const serviceStyles = {
  open: { role: "service", tone: "follower", shape: "circle", legend: "service" },
  soldOut: { role: "sold out", tone: "follower", shape: "dashed", legend: "sold out" },
} satisfies Record<string, StateStyle>;

const ANSWERS = { Booked: "booked", Refused: "refused", Cancelled: "canceled" };

/** What the first services sell, in the order of their steps. */
const GOODS = [
  ["seat", "plane"],
  ["room", "bed"],
  ["rental", "van"],
  ["tour", "landscape"],
  ["show", "drum"],
] as const;

/**
 * Shows what the service did for each orchestrator's latest trip. The picture is for the first trip, counting booked
 * ones first, and the row is for the last.
 */
function stored({ booked = 0, trips = {} }: Partial<Stored>, step: number) {
  const latest = Object.entries(trips)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([letter, done]) => ({
      ...done,
      name: nameOf({ letter, number: done.number }),
    }));
  const remembers = latest.map(({ name, answer }) => `${name} ${ANSWERS[answer]}`).join(", ");
  const bookedFirst = latest.toSorted(
    (a, b) => Number(b.answer === "Booked") - Number(a.answer === "Booked"),
  );
  const rows = bookedFirst.map(({ name, answer, held }) => ({
    value: INKS[answer],
    text: held > 1 ? `${name} × ${held}` : `${name} ${ANSWERS[answer]}`,
    conflict: held > 1,
  }));
  const [good, subject] = GOODS[step - 1] ?? (["ticket", "beach"] as const);
  return {
    photos: bookedFirst.slice(0, 1).map(({ name, answer }) => {
      const value = INKS[answer];
      if (value === INKS.Cancelled) return { value, label: "available", subject, pending: true };
      const isBooked = value === INKS.Booked;
      const owner = rows.length > 1 ? `${name}’s` : "a";
      const isShared = bookedFirst[1]?.answer === "Booked";
      const label = isShared
        ? `${name} + ${bookedFirst[1]!.name}`
        : `${isBooked ? owner : "no"} ${good}`;
      return { value, label, subject: isBooked ? subject : ("cross" as const) };
    }),
    rows: rows.slice(-1),
    cells: latest.flatMap(({ name, held }) =>
      Array.from({ length: held }, (): Cell => ({
        text: name,
        settled: true,
        title: `a booking for trip ${name}`,
        ...(held > 1 && { conflict: true }),
      })),
    ),
    fields: onDisk({ booked, remembers: remembers || "nothing" }),
  };
}

const service = createRenderer<Service, Stored>({
  body: "database",
  room: { photos: 1, rows: 1 },
  stateStyles: serviceStyles,
  logEvents,
  message,
  help: {
    booked: "The total number of bookings.",
    remembers: "What the service did for each orchestrator’s latest trip.",
  },
  view(context, stateName) {
    const { booked, places, step } = context;
    return {
      ...stored(context, step),
      badge: { text: String(step), title: `step ${step}` },
      ...(places !== null && { caption: `${booked} of ${places} booked` }),
      ...(stateName === "soldOut" && {
        severity: "warning",
        ...(places === null && { caption: "sold out" }),
      }),
    };
  },
});

export const renderers: Readonly<Record<string, NodeRenderer>> = {
  [ORCHESTRATOR]: orchestrator,
  [SERVICE]: {
    ...service,
    down: (disk, node) => stored(disk, SERVICES.indexOf(node?.id ?? "") + 1),
  },
  client: {
    ...clientRenderer(message, () => "One trip, please"),
    request: () => "book a trip",
    answer: ({ outcome }) => ({
      ...(outcome !== "unknown" && { text: outcome === "ok" ? "Trip booked" : "No trip" }),
      note: undefined,
    }),
  },
};

export const legend = createLegend(
  [orchestratorStyles, serviceStyles, { client: clientStyle }],
  messages,
);

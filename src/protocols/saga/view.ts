/** How orchestrators, services and their messages show. */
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
  type Tone,
} from "#sdk";
import { logEvents } from "./text.ts";
import { nameOf, ORCHESTRATOR, SERVICE, type SagaMessage, type Trip } from "./messages.ts";
import type { Orchestrator, Saga } from "./orchestrator.ts";
import type { Service, Stored } from "./service.ts";

const style = (
  glyph: Glyph,
  tone: Tone,
  legend: string,
): MessageStyle<{ readonly trip: Trip }> => ({
  glyph,
  tone,
  legend,
  label: ({ trip }) => `${nameOf(trip)}: ${legend}`,
});

const messages: MessageStyles<SagaMessage> = {
  Book: style("square", "leader", "book"),
  Booked: style("circle", "follower", "booked"),
  Refused: style("cross", "follower", "refused"),
  Cancel: style("triangle", "candidate", "cancel"),
  Cancelled: style("ring", "candidate", "cancelled"),
};
const message = createMessageRenderer(messages);

const idle: StateStyle = { role: "idle", tone: "leader", shape: "square", legend: "orchestrator" };
const orchestratorStyles = {
  recovering: idle,
  forward: idle,
  backward: idle,
  idle,
  booking: { ...idle, role: "books", ring: "patience" },
  compensating: {
    role: "cancels",
    tone: "candidate",
    shape: "square",
    ring: "patience",
    legend: "compensating",
  },
} satisfies Record<string, StateStyle>;

const isOpen = ({ phase }: Saga): boolean => phase === "booking" || phase === "compensating";
const describeSaga = (saga: Saga): string =>
  isOpen(saga) ? `${saga.phase} step ${saga.step + 1}` : saga.phase;

const orchestrator = createRenderer<Orchestrator, Pick<Orchestrator, "saga">>({
  body: "server",
  stateStyles: orchestratorStyles,
  logEvents,
  message,
  help: {
    "saga log": "Where the latest saga stands. After a crash it goes on from here.",
    attempts: "How often it has sent the message that it is waiting on.",
  },
  view({ trip, saga, attempts, rules }) {
    if (!saga) return {};
    const storage = rules["durable-orchestrator"] === false ? inMemory : onDisk;
    return {
      caption: `${nameOf(trip)}: ${describeSaga(saga)}`,
      fields: [...storage({ "saga log": describeSaga(saga) }), ...inMemory({ attempts })],
    };
  },
  down: ({ saga }) => ({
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

/** A cell for each place that one of the latest trips holds. */
function stored({ booked = 0, trips = {} }: Partial<Stored>) {
  const latest = Object.entries(trips).map(([letter, done]) => ({
    ...done,
    name: nameOf({ letter, number: done.number }),
  }));
  const remembers = latest.map(({ name, answer }) => `${name} ${answer.toLowerCase()}`).join(", ");
  return {
    cells: latest.flatMap(({ name, held }) =>
      Array.from({ length: held }, (): Cell => ({
        text: name,
        settled: true,
        title: `a place for trip ${name}`,
        ...(held > 1 && { conflict: true }),
      })),
    ),
    fields: onDisk({ booked, remembers: remembers || "nothing" }),
  };
}

const service = createRenderer<Service, Stored>({
  body: "database",
  stateStyles: serviceStyles,
  logEvents,
  message,
  help: {
    booked: "Places that all trips hold together.",
    remembers: "What it has done for each orchestrator’s latest trip.",
  },
  view(here) {
    const { booked, places, step } = here;
    return {
      ...stored(here),
      badge: { text: String(step), title: `step ${step}` },
      caption: places === null ? `${booked} booked` : `${booked} of ${places} booked`,
    };
  },
  down: stored,
});

export const renderers: Readonly<Record<string, NodeRenderer>> = {
  [ORCHESTRATOR]: orchestrator,
  [SERVICE]: service,
  client: clientRenderer(message),
};

export const legend = createLegend(
  [orchestratorStyles, serviceStyles, { clientLook: clientStyle }],
  messages,
);

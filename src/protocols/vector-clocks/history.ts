/** Collects the facts for the space-time pictures: each event with its vector, and the messages between them. */
import { defineChecks, SECOND, type Illustration, type Micros, type NodeId } from "#sdk";
import type { Letter } from "./machine.ts";
import type { logEvents } from "./text.ts";
import type { Vector } from "./vector.ts";

export interface Moment {
  readonly node: NodeId;
  readonly time: Micros;
  readonly vector: Vector;
  /** For a receive, the index of the send event. */
  readonly send: number | null;
}

export interface Flight {
  readonly id: number;
  /** The index of the send event. */
  readonly send: number;
  readonly to: NodeId;
  readonly arrives: Micros;
  /** The shopping list that the message carries, if any. */
  readonly items?: readonly string[] | undefined;
}

interface Events {
  readonly moments: readonly Moment[];
  readonly flights: readonly Flight[];
  /** The ID of the latest message to be delivered. */
  readonly delivered: number;
}

export interface History extends Omit<Events, "delivered"> {
  readonly people: readonly NodeId[];
  readonly until: Micros;
  /** What the picture explains. A `quiz` shows letters in place of the vectors. */
  readonly topic:
    | "clocks"
    | "merge"
    | "versions"
    | "compare"
    | "past"
    | "excuse"
    | "lamport"
    | "quiz"
    | "answers";
}

const [PEOPLE, MAX_MOMENTS] = [3, 20];

function add(
  events: Events,
  { node, time }: Pick<Moment, "node" | "time">,
  vector: Vector,
  send: number | null,
) {
  if (events.moments.length >= MAX_MOMENTS) return events;
  return { ...events, moments: [...events.moments, { node, time, vector, send }] };
}

/** Returns a picture of a run's first `seconds`. */
const history = (id: string, title: string, seconds: number, topic: History["topic"]) =>
  defineChecks<typeof logEvents, Letter>().defineMetric<Events>({
    id,
    current: true,
    start: () => ({ moments: [], flights: [], delivered: 0 }),
    on: {
      send: {
        Letter(events, { vector, items }, event) {
          const send = events.moments.length;
          if (send >= MAX_MOMENTS) return events;
          const { arrives } = event.data;
          const flight = { id: event.message, send, to: event.peer, arrives, items };
          return { ...add(events, event, vector, null), flights: [...events.flights, flight] };
        },
      },
      deliver: (events, { message }) =>
        events.moments.length >= MAX_MOMENTS ? events : { ...events, delivered: message },
      log: {
        local: (events, { vector }, event) => add(events, event, vector, null),
        received(events, { vector }, event) {
          const flight = events.flights.find((one) => one.id === events.delivered);
          return add(events, event, vector, flight?.send ?? null);
        },
      },
    },
    read: () => [],
    figure({ moments, flights }, { nodes }): Illustration<History> | null {
      if (nodes.length !== PEOPLE) return null;
      const people = nodes.map(({ spec }) => spec.id);
      const facts = { moments, flights, people, topic, until: seconds * SECOND };
      return { type: "illustration", name: "vector-clocks/history", title, facts };
    },
  });

const MERGE = "To spot old news, count the events that you know about";
const COMPARE = "Old news, or did neither know about the other?";
const PAST = "A vector counts its causal history";

export const historyPictures = [
  history("three-clocks", MERGE, 1.4, "clocks"),
  history("sent-lists", "Every list gets stamped as it leaves", 1.4, "versions"),
  history("merge", MERGE, 1.4, "merge"),
  history("long-merge", MERGE, 3.25, "merge"),
  history("compare", COMPARE, 1.7, "compare"),
  history("long-compare", COMPARE, 3.25, "compare"),
  history("one-counter", "What if everyone had just one counter?", 1.7, "lamport"),
  history("past", PAST, 1.7, "past"),
  history("excuse", "What does r know?", 2.25, "excuse"),
  history("quiz", "Dots are events, and arrows are messages", 1.7, "quiz"),
  history("solution", "Which events know about a?", 1.7, "answers"),
];

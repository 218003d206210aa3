/** Collects the facts for the race to the hotel, and for the what-ifs about locks, lost updates, and choreography. */
import {
  defineChecks,
  figureMetric,
  fixedPicture,
  type Illustration,
  type Micros,
  type NodeId,
} from "#sdk";
import { SERVICES, type logEvents } from "./text.ts";

export interface Letter {
  readonly id: number;
  readonly type: string;
  readonly sent: Micros;
  /** When it arrived or was lost, or null while it's in flight. */
  readonly ended: Micros | null;
  readonly isLost: boolean;
}

export interface Race {
  /** The first messages between the agent and the hotel. */
  readonly letters: readonly Letter[];
  /** What the hotel did about them. */
  readonly deeds: readonly { readonly at: Micros; readonly text: string }[];
}

const HOTEL = "hotel";
const MAX_ITEMS = 8;

function finished(state: Race, id: number, ended: Micros, isLost: boolean): Race {
  const i = state.letters.findIndex((letter) => letter.id === id);
  if (i < 0) return state;
  return { ...state, letters: state.letters.with(i, { ...state.letters[i]!, ended, isLost }) };
}

const deed =
  (text: string) =>
  (state: Race, _: unknown, { node, time }: { readonly node: NodeId; readonly time: Micros }) =>
    node === HOTEL && state.deeds.length < MAX_ITEMS
      ? { ...state, deeds: [...state.deeds, { at: time, text }] }
      : state;

export const race = defineChecks<typeof logEvents>().defineMetric<Race>({
  id: "race",
  start: () => ({ letters: [], deeds: [] }),
  on: {
    send(state, { node, peer, message: id, data, time: sent }) {
      if ((node !== HOTEL && peer !== HOTEL) || state.letters.length >= MAX_ITEMS) return state;
      const letter = { id, type: data.message.type, sent, ended: null, isLost: false };
      return { ...state, letters: [...state.letters, letter] };
    },
    deliver: (state, { message, time }) => finished(state, message, time, false),
    drop: (state, { message, time }) => finished(state, message, time, true),
    log: {
      booked: deed("books it"),
      cancelled: deed("refunds it"),
      "nothing-to-cancel": deed("A1 canceled"),
      "too-late": deed("ignored"),
    },
  },
  read: () => [],
  figure: (facts): Illustration<Race> => ({
    type: "illustration",
    name: "saga/race",
    title: "Which reaches the hotel first?",
    facts,
  }),
});

const pivot = (id: string, title: string, isPuzzle: boolean) =>
  figureMetric(id, (): Illustration<boolean> => ({
    type: "illustration",
    name: "saga/pivot",
    title,
    facts: isPuzzle,
  }));

export const examples = [
  fixedPicture(
    "choreography",
    { name: "saga/choreography", title: "What if each service told its neighbor?" },
    SERVICES.slice(0, 3),
  ),
  fixedPicture("wiring", { name: "saga/wiring", title: "Who needs to hear each event?" }),
  fixedPicture("styles", { name: "saga/styles", title: "Two ways to run a saga" }),
  pivot("reorder", "What’s the worst that could happen?", true),
  pivot("recovery", "Which way after a failure?", false),
  figureMetric("acid", (): Illustration<null> => ({
    type: "illustration",
    name: "saga/acid",
    title: "A saga’s report card",
    facts: null,
  })),
];

export const twoPhase = figureMetric("two-phase", (): Illustration<readonly NodeId[]> => ({
  type: "illustration",
  name: "saga/locked",
  title: "What if they used two-phase commit?",
  facts: SERVICES.slice(0, 3),
}));

export const semanticLock = figureMetric("semantic-lock", (): Illustration<null> => ({
  type: "illustration",
  name: "saga/pending",
  title: "What should Flight tell Bob?",
  facts: null,
}));

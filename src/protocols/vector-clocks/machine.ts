/**
 * Vector clocks (Fidge 1988, Mattern 1989). A process's clock has an entry for each process: how many of its events are known here.
 * Each event adds one to the process's own entry, a letter carries the clock of its sending, and a receipt first takes the higher
 * number in each entry. So an event's clock counts exactly the events that happened before it, and itself.
 *
 * Letters may get lost, and nothing is sent again. The clock is on disk before a letter carries it.
 */
import {
  between,
  drawAgain,
  listProtocol,
  type Disk,
  type Micros,
  type NodeId,
  type RandomValue,
  type Received,
  type Settings,
  type BootEvent,
  type TimerEvent,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { next, zero, type Vector } from "./vector.ts";

/** An event with its clock. The third event of p is called `p3`. */
export interface Dated {
  readonly event: string;
  readonly vector: Vector;
}

/** Says nothing but when it was sent. */
export type Letter = Dated & { readonly type: "Letter" };
/** `own`: the clock before, `stamp`: the letter's. */
export type Receipt = Dated & {
  readonly from: NodeId;
  readonly own: Vector;
  readonly stamp: Vector;
};

/** What a crash leaves in place. */
export interface ProcessDisk {
  /** The clock of its last event. */
  readonly vector: Vector;
  /** How many letters it has written. They go to the others in turn. */
  readonly letters: number;
  /** The last few events. */
  readonly recent: readonly (Dated & { readonly kind: "local" | "sent" | "received" })[];
}

export interface Process extends ProcessDisk, Settings {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly config: ProcessConfig;
}

type Timer = "nextEvent" | "nextLetter";
export interface ProcessConfig {
  /** Between two events of its own, and between two letters, in local µs, by the knob's value. */
  readonly pauses: Readonly<Record<string, Readonly<Record<Timer, readonly [Micros, Micros]>>>>;
}

/** Off: a receipt learns nothing from the letter's clock. */
export const MERGE_ON_RECEIVE = "merge-on-receive";
/** Off: the clock is in memory only and begins at zero after a crash. */
export const DURABLE_CLOCK = "durable-clock";

/** Two timers of one step draw twice. */
const pause = (timer: Timer, draw: number) => (process: Process, random: RandomValue) =>
  between(
    drawAgain(random, draw),
    ...process.config.pauses[process.parameters["workload"]!]![timer],
  );

const builder = listProtocol<Process, typeof logEvents, Letter>()({
  guards: {
    "knows of everybody": ({ vector }) => Object.values(vector).every((count) => count > 0),
  },
  delays: { nextEvent: pause("nextEvent", 1), nextLetter: pause("nextLetter", 2) },
});
const { assign, log, restart, send } = builder;

const nameOf = (process: NodeId, vector: Vector): string => `${process}${vector[process]}`;
const dated = ({ id, vector }: Process): Dated => ({ event: nameOf(id, vector), vector });

/** The clock of its next event; of a receipt, by the letter's. */
const nextClock = ({ id, vector, rules }: Process, { vector: stamp }: Partial<Letter>): Vector =>
  next(id, vector, rules[MERGE_ON_RECEIVE] === false ? undefined : stamp);

const happens = (kind: "local" | "sent" | "received") =>
  assign((process, cause: Partial<Letter>) => {
    const vector = nextClock(process, cause);
    const event = { event: nameOf(process.id, vector), kind, vector };
    const letters = process.letters + Number(kind === "sent");
    return { vector, letters, recent: [...process.recent, event].slice(-5) };
  });

const persist = builder.persist(({ id, peers, rules, vector, letters, recent }): Disk => {
  const kept = rules[DURABLE_CLOCK] === false ? zero([id, ...peers]) : vector;
  return { vector: kept, letters, recent } satisfies ProcessDisk;
});

/** To whom a letter goes: to the others in turn. The first one has the number 0. */
export const readerOf = ({ peers }: Process, letter: number) => peers[letter % peers.length]!;
/** What it has just written. A hand that rings the timer may say to whom. */
const written = (by: Process, { to }: TimerEvent) => ({
  to: to ?? readerOf(by, by.letters - 1),
  ...dated(by),
});

export const processNode = builder.machine({
  id: "process",
  context: ({ input: { id, peers, config, settings, disk } }) => ({
    ...{
      id,
      peers,
      config: config as ProcessConfig,
      rules: settings.rules,
      parameters: settings.parameters,
    },
    ...{ vector: zero([id, ...peers]), letters: 0, recent: [], ...disk },
  }),
  entry: log("woke", ({ vector }, { input }: BootEvent) =>
    "vector" in input.disk ? { vector } : null,
  ),
  initial: "partial",
  on: {
    // A knob that was turned counts from now on.
    settings: { actions: builder.applySettings({ workload: ["nextEvent", "nextLetter"] }) },
    Letter: {
      actions: [
        log("received", (process, letter: Received<Letter>) => {
          const vector = nextClock(process, letter);
          const { from, vector: stamp } = letter;
          return { from, stamp, own: process.vector, vector, event: nameOf(process.id, vector) };
        }),
        happens("received"),
        persist,
      ],
    },
  },
  after: {
    nextEvent: { actions: [happens("local"), persist, log("local", dated), restart("nextEvent")] },
    nextLetter: {
      actions: [
        happens("sent"),
        persist,
        send((process, timer) => {
          const { to, ...letter } = written(process, timer);
          return { to, message: { type: "Letter", ...letter } };
        }),
        log("sent", written),
        restart("nextLetter"),
      ],
    },
  },
  states: {
    partial: { always: { guard: "knows of everybody", target: "informed" } },
    informed: {},
  },
});

/**
 * The orchestrator of a saga (Garcia-Molina and Salem 1987), with backward recovery. It has the services book one after another. If
 * one refuses, it has those before it cancel, the last one first. If one stays silent, nobody knows whether it has booked: then that
 * one cancels, too. A step is tried a few times, a compensation until it is confirmed.
 *
 * Before each message it writes down where the saga stands, and after a crash it goes on from there. It runs one saga at a time.
 */
import {
  listProtocol,
  MILLISECOND,
  ruleOn,
  type Boot,
  type ClientReply,
  type ClientRequest,
  type NodeId,
  type Received,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { nameOf, SERVICE, type Answer, type SagaMessage, type Trip } from "./messages.ts";

/** The saga log: where the latest saga stands. */
export interface Saga {
  readonly client: NodeId;
  readonly op: number;
  readonly phase: "booking" | "compensating" | "completed" | "failed";
  /** The service that it is waiting for, from 0. */
  readonly step: number;
}

export interface Orchestrator extends Pick<Settings, "rules"> {
  readonly services: readonly NodeId[];
  /** The latest trip. Its number is always on disk, so that none is used twice. */
  readonly trip: Trip;
  readonly saga: Saga | null;
  /** How often it has sent the present step. */
  readonly attempts: number;
}

/** How long it waits for an answer, in local µs. */
const TIMEOUT = 400 * MILLISECOND;
const ATTEMPTS = 3;

function start({ members, config, settings, disk }: Boot): Orchestrator {
  return {
    rules: settings.rules,
    services: members[SERVICE]!,
    trip: { letter: config as string, number: (disk["number"] as number | undefined) ?? 0 },
    saga: (disk["saga"] as Saga | undefined) ?? null,
    attempts: 0,
  };
}

const serviceOf = ({ services, saga }: Orchestrator): NodeId => services[saga!.step]!;

const { machine, assign, log, restart, send, persist } = listProtocol<
  Orchestrator,
  typeof logEvents,
  SagaMessage,
  Answer | ClientRequest
>()({
  guards: {
    "was booking": ({ saga }) => saga?.phase === "booking",
    "was compensating": ({ saga }) => saga?.phase === "compensating",
    "asked before": ({ saga }, { op }: ClientRequest) => saga !== null && op <= saga.op,
    "is awaited": (here, { trip, from }: Received<Answer>) =>
      trip.number === here.trip.number && from === serviceOf(here),
    "all are booked": ({ saga, services }) => saga!.step === services.length,
    "may try again": ({ attempts }) => attempts < ATTEMPTS,
    "nothing to compensate": (here) => here.saga!.step < 0 || !ruleOn(here, "compensate"),
  },
  delays: { patience: () => TIMEOUT },
});

const write = persist((here) => ({
  number: here.trip.number,
  saga: ruleOn(here, "durable-orchestrator") ? here.saga : null,
}));

const move = (phase: Saga["phase"], by: number) =>
  assign(({ saga }) => ({ saga: { ...saga!, phase, step: saga!.step + by }, attempts: 0 }));

const tripData = ({ trip }: Orchestrator) => ({ trip: nameOf(trip) });
const stepData = (here: Orchestrator) => ({ ...tripData(here), service: serviceOf(here) });

const sendRequest = (type: "Book" | "Cancel") => [
  assign(({ attempts }) => ({ attempts: attempts + 1 })),
  send((here) => ({ to: serviceOf(here), message: { type, trip: here.trip } })),
];

function answerTo({ op, phase }: Saga): ClientReply {
  const ok = phase === "completed";
  return {
    type: "ClientReply",
    op,
    ok,
    value: null,
    leader: null,
    ...(!ok && { reason: "no-trip" }),
  };
}
const answer = send(({ saga }) => ({ to: saga!.client, message: answerTo(saga!) }));

const end = (phase: "completed" | "failed") =>
  ({ target: "idle", actions: [move(phase, 0), write, log(phase, tripData), answer] }) as const;

const begin = [
  assign(({ trip }, { from, op }: Received<ClientRequest>) => ({
    trip: { ...trip, number: trip.number + 1 },
    saga: { client: from, op, phase: "booking", step: 0 },
    attempts: 0,
  })),
  log("begun", tripData),
];

export const orchestrator = machine({
  id: "orchestrator",
  context: ({ input }) => start(input),
  initial: "recovering",
  states: {
    recovering: {
      always: [
        { guard: "was booking", target: "booking", actions: log("resumed", stepData) },
        { guard: "was compensating", target: "compensating", actions: log("resumed", stepData) },
        { target: "idle" },
      ],
    },
    idle: {
      on: {
        ClientRequest: [
          { guard: "asked before", actions: answer },
          { target: "booking", actions: begin },
        ],
      },
    },
    forward: { always: [{ guard: "all are booked", ...end("completed") }, { target: "booking" }] },
    booking: {
      entry: [write, ...sendRequest("Book")],
      after: {
        patience: [
          { guard: "may try again", actions: [...sendRequest("Book"), restart("patience")] },
          { target: "backward", actions: [log("gave-up", stepData), move("compensating", 0)] },
        ],
      },
      on: {
        Booked: { guard: "is awaited", target: "forward", actions: move("booking", 1) },
        Refused: { guard: "is awaited", target: "backward", actions: move("compensating", -1) },
      },
    },
    backward: {
      always: [{ guard: "nothing to compensate", ...end("failed") }, { target: "compensating" }],
    },
    compensating: {
      entry: [write, ...sendRequest("Cancel")],
      after: { patience: { actions: [...sendRequest("Cancel"), restart("patience")] } },
      on: {
        Cancelled: { guard: "is awaited", target: "backward", actions: move("compensating", -1) },
      },
    },
  },
});

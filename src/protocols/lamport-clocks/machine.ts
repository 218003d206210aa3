/**
 * A process with a logical clock (Lamport 1978) that keeps its copy of a list in the same order as everybody else: totally-ordered
 * multicast. A process that has something to add stamps it with the clock and sends it to all. Everybody queues it by timestamp (and by name
 * where timestamps are equal) and acknowledges it to all. What stands first in the queue is applied as soon as something later has been
 * heard from everybody: nobody can then still send anything earlier.
 *
 * Events are sendings and receipts; the copies of one multicast are one event. Lamport assumes that messages arrive, and in the order in which they
 * were sent. This variant sees to it: updates bear a number, what comes too early is not taken, what nobody confirms goes again,
 * and everything is on disk before it is sent, so that a process that crashes goes on where it was.
 *
 * For exercises, a hand that rings `nextUpdate` may name a receiver: instead of an update there is then a plain letter, or a local event.
 */
import {
  between,
  listProtocol,
  type Received,
  type BootEvent,
  type StepInput,
  type TimerEvent,
} from "#sdk";
import { nameOf, tick } from "./clock.ts";
import type { Acknowledge, Letter, ProcessMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./state.ts";
import { lastMade, multicastOf, overdue, deliveryStatus, type ProcessContext } from "./state.ts";

const builder = listProtocol<ProcessContext, typeof logEvents, ProcessMessage | Letter>()({
  guards: {
    "told: to nobody": (_, { to }: TimerEvent) => to === state.NOBODY,
    "told: to one process": (_, { to }: TimerEvent) => to !== undefined,
    "room in the queue": state.hasRoom,
    "the next of its origin": (process, { update }: ProcessMessage) =>
      deliveryStatus(process, update) === "next",
    "got before": (process, { update }: ProcessMessage) =>
      deliveryStatus(process, update) === "copy",
    "wait for all: all heard from": state.isFirst,
    "waits for somebody": state.isOutstanding,
    "waits for nobody": (process) => !state.isOutstanding(process),
    "something is overdue": (process, timer: StepInput) => overdue(process, timer).length > 0,
  },
  delays: {
    nextUpdate: ({ config, parameters }, random) =>
      between(random, ...config.pauses[parameters["workload"] ?? ""]!),
    resend: ({ config }) => config.resend,
  },
});
const { broadcast, assign, log, reply, restart, send, sendEach } = builder;

const persist = builder.persist(state.durablePart);

const acknowledgement = (
  { clock, got }: ProcessContext,
  { update }: ProcessMessage,
): Acknowledge => ({ type: "Acknowledge", clock, update, got });

/** Before the message is taken in: it says what the clock was. */
const receipt =
  (merges: boolean) =>
  (process: ProcessContext, { from, clock: stamp }: Received<ProcessMessage | Letter>) => {
    const clock = state.receiptOf(process, stamp);
    return clock > tick(process.clock) === merges
      ? { from, stamp, own: process.clock, clock }
      : null;
  };
const logReceipt = [log("merged", receipt(true)), log("ticked", receipt(false))];

const receive = [...logReceipt, assign(state.receive), persist];
const receiveAndTick = [...logReceipt, assign(state.receiveAndTick), persist];

const ticks = [assign(({ clock }) => ({ clock: tick(clock) })), persist];

const applyFirst = {
  guard: "wait for all: all heard from",
  actions: [
    log("applied", (process) => {
      const { ts, origin, number } = process.queue[0]!;
      const update = nameOf({ ts, origin });
      const [place, unheard] = [process.applied + 1, state.waitsFor(process)];
      return { ts, origin, number, update, place, unheard };
    }),
    assign(state.apply),
    persist,
  ],
} as const;

/** A process. `config` of its node is `ProcessConfig`. */
export const processNode = builder.machine({
  id: "process",
  context: ({ input }) => state.initialContext(input),
  entry: log("woke", ({ clock, applied }, { input }: BootEvent) =>
    "applied" in input.disk ? { clock, applied } : null,
  ),
  initial: "settled",
  on: {
    // A knob that was turned counts from now on.
    settings: { actions: builder.applySettings({ workload: ["nextUpdate"] }) },
    Multicast: [
      {
        guard: "the next of its origin",
        actions: [
          ...receiveAndTick,
          broadcast((process, message: ProcessMessage) => ({
            to: process.peers,
            message: acknowledgement(process, message),
          })),
        ],
      },
      {
        guard: "got before",
        actions: [...receiveAndTick, reply(acknowledgement)],
      },
      { actions: receive },
    ],
    Acknowledge: { actions: receive },
    Letter: {
      actions: [
        ...logReceipt,
        assign((process, { clock }: Letter) => ({ clock: state.receiptOf(process, clock) })),
        persist,
      ],
    },
  },
  after: {
    nextUpdate: [
      {
        guard: "told: to nobody",
        actions: [...ticks, log("local", ({ clock }) => ({ clock })), restart("nextUpdate")],
      },
      {
        guard: "told: to one process",
        actions: [
          ...ticks,
          send(({ clock }, { to }: TimerEvent) => ({
            to: to!,
            message: { type: "Letter", clock },
          })),
          restart("nextUpdate"),
        ],
      },
      {
        guard: "room in the queue",
        actions: [
          assign(state.make),
          persist,
          broadcast((process) => ({
            to: process.peers,
            message: multicastOf(process, lastMade(process), process.clock),
          })),
          log("made", (process) => {
            const update = lastMade(process);
            return { ...update, clock: process.clock, update: nameOf(update) };
          }),
          restart("nextUpdate"),
        ],
      },
      { actions: restart("nextUpdate") },
    ],
  },
  states: {
    settled: { always: [applyFirst, { guard: "waits for somebody", target: "waiting" }] },
    waiting: {
      always: [applyFirst, { guard: "waits for nobody", target: "settled" }],
      after: {
        resend: [
          {
            guard: "something is overdue",
            actions: [
              log("sent-again", (process, timer) => {
                const gone = overdue(process, timer);
                return {
                  to: [...new Set(gone.map(({ to }) => to))],
                  updates: [...new Set(gone.map(({ update }) => nameOf(update)))],
                  clock: tick(process.clock),
                };
              }),
              // All copies are one event.
              sendEach((process, timer) =>
                overdue(process, timer).map(({ to, update }) => ({
                  to,
                  message: multicastOf(process, update, tick(process.clock)),
                })),
              ),
              assign(state.afterResend),
              persist,
              restart("resend"),
            ],
          },
          { actions: restart("resend") },
        ],
      },
    },
  },
});

/**
 * Lamport clocks and totally ordered multicast (Lamport 1978). A process timestamps each update with its clock and
 * sends it to every other process. Each receiver queues the update by timestamp, breaking ties by process ID, and
 * acknowledges it to everyone. The first update in the queue is applied once every other process has sent something
 * later, because nothing earlier can arrive after that.
 *
 * The copies of one multicast count as one event. The paper assumes reliable FIFO channels. This variant provides them
 * by numbering updates, ignoring those that arrive early, resending unacknowledged ones, and saving its state to disk.
 *
 * For exercises, the user can fire `nextUpdate` with a recipient, which produces a plain message or a local event.
 */
import {
  between,
  protocol,
  ruleOn,
  type BootEvent,
  type ProtocolNode,
  type Received,
  type StepInput,
  type TimerEvent,
} from "#sdk";
import { merge, nameOf, tick } from "./clock.ts";
import type { Acknowledge, Letter, ProcessMessage } from "./messages.ts";
import * as state from "./state.ts";
import type { ProcessContext } from "./state.ts";
import type { logEvents } from "./text.ts";

type Message = ProcessMessage | Letter;
type Process = ProtocolNode<Message, typeof logEvents, ProcessContext>;

const { machine, action, restartTimer, applySettings } = protocol<
  Message,
  typeof logEvents,
  ProcessContext
>()({
  initialContext: state.initialContext,
  durable: ["clock", "queue", "outbox", "heard", "got", "confirmed", "applied", "log"],
  guards: {
    "is a local event": (_, { to }: TimerEvent) => to === state.NOBODY,
    "has one recipient": (_, { to }: TimerEvent) => to !== undefined,
    "queue has room": state.hasRoom,
    "is next from its origin": (process, { update }: ProcessMessage) =>
      state.deliveryStatus(process, update) === "next",
    "is a duplicate": (process, { update }: ProcessMessage) =>
      state.deliveryStatus(process, update) === "copy",
    "heard from everyone": state.canApplyFirst,
    "has pending updates": state.isOutstanding,
    "has no pending updates": (process) => !state.isOutstanding(process),
    "an update is overdue": (process, timer: StepInput) => state.overdue(process, timer).length > 0,
  },
  delays: {
    nextUpdate: ({ config, parameters }, random) =>
      between(random, ...config.pauses[parameters["workload"] ?? ""]!),
    resend: ({ config }) => config.resend,
  },
});

/** Advances the clock for a new event, by one unless `clock` is given, and returns the event's timestamp. */
function advance(node: Process, clock = tick(node.context.clock)): number {
  node.assign({ clock }, { persist: ruleOn(node.context, state.DURABLE_CLOCK) });
  return clock;
}

/** Timestamps a receive event (rule IR2). */
function stampReceive(node: Process, { from, clock: stamp }: Received<Message>): void {
  const own = node.context.clock;
  const merges = ruleOn(node.context, state.MERGE_ON_RECEIVE);
  const clock = advance(node, merges ? merge(own, stamp) : tick(own));
  node.log(clock > tick(own) ? "merged" : "ticked", { from, stamp, own, clock });
}

function acknowledgment(node: Process, { update }: ProcessMessage): Acknowledge {
  return { type: "Acknowledge", clock: advance(node), update, got: node.context.got };
}

const recover = action((node, { input }: BootEvent) => {
  if (Object.keys(input.disk).length === 0) return;
  if (!ruleOn(node.context, state.DURABLE_CLOCK)) node.assign({ clock: 0 });
  node.log("woke", { clock: node.context.clock, applied: node.context.applied });
});

const receiveLetter = action((node, letter: Received<Letter>) => stampReceive(node, letter));

const receive = action((node, message: Received<ProcessMessage>) => {
  stampReceive(node, message);
  node.assign(state.receive(node.context, message));
});

const acknowledgeToAll = action((node, message: ProcessMessage) =>
  node.send(node.context.peers, acknowledgment(node, message)),
);

const acknowledgeToSender = action((node, message: ProcessMessage) =>
  node.reply(acknowledgment(node, message)),
);

const localEvent = action((node) => node.log("local", { clock: advance(node) }));

const sendLetter = action((node, { to }: TimerEvent) =>
  node.send(to!, { type: "Letter", clock: advance(node) }),
);

const multicastUpdate = action((node) => {
  const clock = advance(node);
  node.assign(state.addOwnUpdate(node.context, node.monotonic));
  const update = node.context.outbox.at(-1)!;
  node.send(node.context.peers, state.multicastOf(node.context, update));
  node.log("made", { ...update, clock, update: nameOf(update) });
});

const applyFirst = action((node) => {
  const { queue, applied } = node.context;
  const { ts, origin, number } = queue[0]!;
  const update = nameOf({ ts, origin });
  const unheard = state.waitsFor(node.context);
  node.log("applied", { ts, origin, number, update, place: applied + 1, unheard });
  node.assign(state.apply(node.context));
});

/** Resends the overdue updates. All of the copies are one event. */
const resend = action((node, timer: StepInput) => {
  const overdue = state.overdue(node.context, timer);
  node.log("sent-again", {
    to: [...new Set(overdue.map(({ to }) => to))],
    updates: [...new Set(overdue.map(({ update }) => nameOf(update)))],
    clock: advance(node),
  });
  for (const { to, update } of overdue) node.send(to, state.multicastOf(node.context, update));
  node.assign(state.afterResend(node.context, timer));
});

const scheduleUpdate = restartTimer("nextUpdate");
const applyWhenStable = { guard: "heard from everyone", actions: applyFirst } as const;

/** A process. Its node's `config` is a `ProcessConfig`. */
export const processNode = machine({
  id: "process",
  entry: recover,
  initial: "settled",
  on: {
    settings: { actions: applySettings({ workload: ["nextUpdate"] }) },
    Multicast: [
      { guard: "is next from its origin", actions: [receive, acknowledgeToAll] },
      { guard: "is a duplicate", actions: [receive, acknowledgeToSender] },
      { actions: receive },
    ],
    Acknowledge: { actions: receive },
    Letter: { actions: receiveLetter },
  },
  after: {
    nextUpdate: [
      { guard: "is a local event", actions: [localEvent, scheduleUpdate] },
      { guard: "has one recipient", actions: [sendLetter, scheduleUpdate] },
      { guard: "queue has room", actions: [multicastUpdate, scheduleUpdate] },
      { actions: scheduleUpdate },
    ],
  },
  states: {
    settled: { always: [applyWhenStable, { guard: "has pending updates", target: "waiting" }] },
    waiting: {
      always: [applyWhenStable, { guard: "has no pending updates", target: "settled" }],
      after: {
        resend: [
          { guard: "an update is overdue", actions: [resend, restartTimer("resend")] },
          { actions: restartTimer("resend") },
        ],
      },
    },
  },
});

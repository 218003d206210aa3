/** A program as the simulator's `Behavior`. It plays Maelstrom's part in starting a node, and enforces the budgets. */
import type {
  Behavior,
  Boot,
  Disk,
  Effect,
  Message,
  NodeEvent,
  NodeId,
  Step,
} from "../../sim/behavior.ts";
import { formatProblem, type Problem, type SourceLine } from "../../sim/program.ts";
import { fingerprint, mix, type RandomValue } from "../../sim/random.ts";
import { SECOND, type Micros } from "../../sim/time.ts";
import { envelopeOf, type Body, type Envelope } from "../envelope.ts";
import { charge, exhausted, UNUSED, type Usage } from "./budgets.ts";
import { applyWrites } from "./disk.ts";
import type { History, Processes } from "./history.ts";
import { EXCEEDED, LIMITS } from "./limits.ts";
import { lineOf, type Line } from "./line.ts";
import type { Input, Output } from "./process.ts";
import { HARNESS, readMessage, Sent } from "./read-message.ts";
import { NOTHING_SHOWN, readShown, type Shown } from "./shown.ts";

/** A server's `config`. */
export interface GuestConfig {
  /** The bodies that a node receives after it has answered `init`, such as `topology`. */
  readonly greetings: readonly Body[];
  /** The IDs of all nodes that a program can send to. */
  readonly nodes: ReadonlySet<NodeId>;
  readonly refill: Usage;
}

export interface GuestState {
  readonly id: NodeId;
  readonly config: GuestConfig;
  readonly history: History;
  /** A hash of the seed and of everything that went in. */
  readonly digest: number;
  /** The monotonic time of the last step, and of the earliest timer. */
  readonly time: Micros;
  readonly wake: Micros | null;
  /** The messages that wait until the program has answered `init`. It's null from then on. */
  readonly held: readonly Envelope[] | null;
  readonly shown: Shown;
  readonly owed: Usage;
  readonly disk: Disk;
}

/** The label of the timer that stands for a program's earliest timer. */
export const TIMER = "timer";
/** The name of the `log` event that carries a step's log output as `text`. */
export const OUTPUT = "output";

const INIT_TIMER = "init";
const INIT_TIMEOUT = 5 * SECOND;
const NO_INIT_OK =
  "The program didn’t answer “init.” Every node must first reply to that message with “init_ok”";
/** How long a message from a node to itself takes, in local µs. */
const LOOPBACK_DELAY = 100;
/** What a timer adds to the digest in place of a line. */
const FIRED = fingerprint("");

type Clocks = Pick<NodeEvent, "now" | "monotonic">;
/** A message also has an {@link Envelope}'s fields, and the line that its sender wrote if that can be passed on. */
type GuestEvent = NodeEvent &
  Partial<Omit<Envelope, keyof Message>> & { readonly line?: Line | undefined };

export class Guest implements Behavior<GuestState> {
  /** While {@link Guest.traceSends} runs, this maps each message to a function that finds its stack. */
  #senders: Map<Message, () => SourceLine[]> | null = null;

  constructor(private readonly processes: Processes) {}

  boot({ id, members, disk, config, random, now, monotonic }: Boot): Step<GuestState> {
    const effects: Effect[] = [];
    const initial: GuestState = {
      id,
      config: config as GuestConfig,
      history: this.processes.empty,
      digest: random,
      time: monotonic,
      wake: null,
      held: [],
      shown: NOTHING_SHOWN,
      owed: UNUSED,
      disk,
    };
    const start: Input = {
      type: "start",
      line: lineOf(JSON.stringify(disk)),
      seed: random,
      now,
      monotonic,
    };
    const started = this.#step(initial, start, null, effects);
    const init = { type: "init", msg_id: 1, node_id: id, node_ids: members["server"] };
    const state = this.#receive(started, envelopeOf(HARNESS, init), { now, monotonic }, effects);
    if (state.held && !hasFailed(effects)) {
      const isWaiting = effects.some(({ type }) => type === "send" || type === "setTimer");
      effects.push(isWaiting ? timer(INIT_TIMER, INIT_TIMEOUT) : fail(NO_INIT_OK));
    }
    return { state, effects };
  }

  eventFor(
    message: Message,
    from: NodeId,
    now: Micros,
    monotonic: Micros,
    random: RandomValue,
  ): GuestEvent {
    const { type, src, body } = message as Envelope;
    const line = message instanceof Sent ? message.line : undefined;
    return { type, from, now, monotonic, random, src, body, line };
  }

  react(state: GuestState, event: GuestEvent): Step<GuestState> {
    const { type, src, body, line, now, monotonic } = event;
    const effects: Effect[] = [];
    if (src !== undefined && body !== undefined) {
      const envelope = { type, src, body };
      // Maelstrom's clients don't start until every node is ready, and their IDs start with “c.”
      if (state.held && event.from?.startsWith("c"))
        return { state: { ...state, held: [...state.held, envelope] }, effects };
      return { state: this.#receive(state, envelope, event, effects, line), effects };
    }
    if (type === INIT_TIMER) effects.push(fail(NO_INIT_OK));
    if (type !== TIMER) return { state, effects };
    const input: Input = { type: "fire", line: null, now, monotonic };
    return { state: this.#step(state, input, null, effects), effects };
  }

  stateName({ held, shown }: GuestState): string {
    return held ? "starting" : (shown.role ?? "running");
  }

  data({ digest }: GuestState): number {
    return digest;
  }

  /** Calls `play`, and returns the stack that sent the message that it returns. That message must be sent during the call. */
  traceSends(play: () => Message | null): SourceLine[] {
    const senders = (this.#senders = new Map<Message, () => SourceLine[]>());
    try {
      const message = play();
      return (message && senders.get(message)?.()) ?? [];
    } finally {
      this.#senders = null;
    }
  }

  #receive(
    state: GuestState,
    { type, src, body }: Envelope,
    { now, monotonic }: Clocks,
    effects: Effect[],
    line = lineOf(JSON.stringify({ src, dest: state.id, body })),
  ): GuestState {
    return this.#step(state, { type: "receive", line, now, monotonic }, type, effects);
  }

  /** Runs one step of the program and appends its effects. `received` is the type of the message that caused it. */
  #step(before: GuestState, input: Input, received: string | null, effects: Effect[]): GuestState {
    if (hasFailed(effects)) return before;
    const { history, output } = this.processes.step(before.id, before.history, input);
    const { stdout, stderr, writes, wake = before.wake, work } = output;
    const log = stderr.length > LIMITS.log ? `${stderr.slice(0, LIMITS.log)}…` : stderr.trimEnd();
    if (log !== "") effects.push({ type: "log", params: { name: OUTPUT, data: { text: log } } });
    const stop = (problem: Problem): GuestState => {
      effects.push(fail(formatProblem(problem)));
      return before;
    };
    // A step that fails has no other effects, so that a runaway loop can't flood the network first.
    if (output.problem) return stop(output.problem);
    const disk = writes === "" ? null : applyWrites(before.disk, writes);
    if (disk === undefined) return stop({ message: EXCEEDED.disk, at: null });
    const sends = this.#readSends(before, input, output);
    if ("message" in sends) return stop(sends);
    const messages = sends.effects.length;
    const usage = { messages, characters: stdout.length + log.length + writes.length, work };
    const owed = charge(before.owed, usage, before.config.refill, input.monotonic - before.time);
    const message = exhausted(owed, received, sends.lastType);
    if (message !== null) return stop({ message, at: this.#lineOf(before, input, sends.lastLine) });

    if (disk) effects.push({ type: "persist", params: disk.changes });
    for (const effect of sends.effects) effects.push(effect);
    if (wake === null) {
      if (before.wake !== null) effects.push({ type: "cancelTimer", params: { id: TIMER } });
    } else if (wake !== before.wake || input.type === "fire")
      effects.push(timer(TIMER, Math.max(1, wake - input.monotonic)));
    const state: GuestState = {
      id: before.id,
      config: before.config,
      history,
      digest: mix(before.digest ^ (input.line?.fingerprint ?? FIRED)) ^ input.monotonic,
      time: input.monotonic,
      wake,
      held: sends.answersInit ? null : before.held,
      shown: output.shown === "" ? before.shown : readShown(output.shown),
      owed,
      disk: disk?.after ?? before.disk,
    };
    if (!before.held || state.held) return state;
    effects.push({ type: "cancelTimer", params: { id: INIT_TIMER } });
    const greetings = state.config.greetings.map((body, i) =>
      envelopeOf(HARNESS, { ...body, msg_id: i + 2 }),
    );
    return [...greetings, ...before.held].reduce(
      (current, envelope) => this.#receive(current, envelope, input, effects),
      state,
    );
  }

  /** Turns a step's standard output into effects, or returns the problem with it. */
  #readSends(before: GuestState, input: Input, { stdout }: Output) {
    const sends = { effects: [] as Effect[], answersInit: false, lastType: "", lastLine: 0 };
    const problem = (message: string, line: number): Problem => ({
      message,
      at: this.#lineOf(before, input, line),
    });
    if (stdout.length > LIMITS.output) return problem(EXCEEDED.output, 0);
    for (let i = 0, start = 0; start < stdout.length; i++) {
      const end = stdout.indexOf("\n", start);
      const line = stdout.slice(start, end < 0 ? undefined : end);
      start += line.length + 1;
      if (line.trim() === "") continue;
      if (i >= LIMITS.messages) return problem(EXCEEDED.messages, i);
      const read = readMessage(line, before.config.nodes);
      if (typeof read === "string") return problem(read, i);
      const { dest, envelope } = read;
      if (dest === HARNESS) {
        sends.answersInit ||= envelope.type === "init_ok";
        continue;
      }
      // An acknowledgment rarely keeps a storm going, so any other message takes the blame first.
      if (sends.lastType === "" || !envelope.type.endsWith("_ok")) {
        sends.lastType = envelope.type;
        sends.lastLine = i;
      }
      this.#senders?.set(envelope, () => this.processes.stackOf(before.history, input, i));
      // The network has no link from a node to itself, so a timer delivers such a message.
      const id = dest === before.id && `loopback ${before.digest} ${i}`;
      sends.effects.push(
        id
          ? {
              type: "setTimer",
              params: { id, label: "loopback", delay: LOOPBACK_DELAY, event: envelope },
            }
          : { type: "send", params: { to: dest, message: envelope } },
      );
    }
    return sends;
  }

  #lineOf({ history }: GuestState, input: Input, line: number): SourceLine | null {
    return this.processes.stackOf(history, input, line)[0] ?? null;
  }
}

function timer(label: string, delay: Micros): Effect {
  return { type: "setTimer", params: { id: label, label, delay, event: { type: label } } };
}

function fail(error: string): Effect {
  return { type: "fail", params: { error } };
}

function hasFailed(effects: readonly Effect[]): boolean {
  return effects.at(-1)?.type === "fail";
}

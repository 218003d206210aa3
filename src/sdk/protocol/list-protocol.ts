/**
 * The older way to write a protocol, in which a transition is a list of small actions. Write new protocols with `protocol()`
 * instead. This function remains for the protocols that haven't been converted yet.
 *
 *     const { machine, change, send, note } = program<Server, typeof notes, Message>()({ guards: {…}, delays: {…} });
 *     export const server = machine({ …, on: { Vote: { guard: "has no vote", actions: [change(f), send(g)] } } });
 */
import { assign } from "xstate";
import type {
  Boot,
  Command,
  EffectParams,
  Message,
  NodeId,
  NodeEvent,
} from "../../sim/behavior.ts";
import { setupMachine, withArgs, type Delays, type Guards } from "./setup.ts";
import { effects } from "../../sim/statechart/stepper.ts";
import type { Action } from "./chart.ts";
import type { Received } from "./machine.ts";
import type { LogDataOf, LogEvents } from "../logs.ts";

/** A guard, a change or the parameters of an effect, for the message (or timer, or start) `E`. */
type On<C, R, E = never> = (context: C, message: E) => R;

/** The parameters of each effect where only messages `M` are sent. */
export interface Params<M extends Message> extends Omit<
  EffectParams,
  "send" | "sendEach" | "broadcast"
> {
  send: { readonly to: NodeId; readonly message: M };
  sendEach: readonly Params<M>["send"][];
  broadcast: { readonly to: readonly NodeId[]; readonly message: M };
}

/** Each effect of the kernel as a call. Where `params` gives null, nothing is done. */
type Calls<C, M extends Message> = {
  readonly [K in keyof EffectParams]: <E>(params: On<C, Params<M>[K] | null, E>) => Action<E>;
};

/**
 * The vocabulary for a node whose memory is `C`, which notes what stands in `N` and whose protocol has the messages `M`. Of rules and knobs it
 * learns what has a place in its memory.
 *
 * `In`: the messages that it receives, where their names alone do not tell.
 * Guards bear the names that learners see in the statechart. Delays are in local µs.
 */
export function listProtocol<
  C extends object,
  N extends LogEvents,
  M extends Message = Message,
  In extends Message = M,
>() {
  return <G extends Guards<C>, D extends Delays<C>>(parts: {
    readonly guards: G;
    readonly delays: D;
  }) => {
    const { machine, restartTimer, applySettings } = setupMachine<C, G, D, In>(
      parts.guards,
      parts.delays,
    );

    const calls = Object.fromEntries(
      Object.keys(effects).map((type) => [
        type,
        (params: On<C, unknown>) => ({ type, params: withArgs(params) }),
      ]),
    ) as unknown as Calls<C, M>;

    return {
      ...calls,
      /** Copies new settings into the context, and restarts the timers listed for each parameter that changed. */
      learnSettings: applySettings,
      /** Builds the node's behavior from its chart. */
      machine,
      /** Changes what the node knows. */
      assign: <E>(f: On<C, Partial<C>, E>): Action<E> => assign(withArgs(f) as never),
      /** Answers the sender of the message that the transition is about. Where there is no answer, nothing is sent. */
      reply: <E>(answer: On<C, M | null, E>): Action<E> =>
        calls.send((context, cause: E) => {
          const message = answer(context, cause);
          return message && { to: (cause as Received<E>).from, message };
        }),
      /** Lets a timer run again, as long as its delay says. */
      restart: restartTimer,
      /** Tells what has happened, in the words of the protocol's notes. */
      log: <K extends keyof N & string, E>(
        name: K,
        data: On<C, LogDataOf<N[K]> | null, E>,
      ): Action<E> =>
        calls.log((context, message: E) => {
          const told = data(context, message) as Readonly<Record<string, unknown>> | null;
          return told && { name, data: told };
        }),
    };
  };
}

/** What started a node, for what is done in that very step. */
export interface Started extends NodeEvent {
  readonly input: Boot;
}

/** What a hand asks of a client. */
export interface ManualRequest extends NodeEvent {
  readonly operation: Command;
}

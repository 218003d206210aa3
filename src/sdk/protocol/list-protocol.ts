/**
 * The older way to write a protocol, in which a transition is a list of small actions. Write new protocols with `protocol()`
 * instead. This function remains for the protocols that haven't been converted yet.
 *
 *     const { machine, assign, send, log } = listProtocol<Server, typeof logs, Message>()({ guards: {…}, delays: {…} });
 *     export const server = machine({ …, on: { Vote: { guard: "has no vote", actions: [assign(f), send(g)] } } });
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

/** A function of the context and the event `E` that computes a guard, a context update, or an effect's parameters. */
type On<C, R, E = never> = (context: C, message: E) => R;

/** Maps each simulator effect, such as `send`, to the type of its parameters. Messages must be of type `M`. */
export interface TypedEffectParams<M extends Message> extends Omit<
  EffectParams,
  "send" | "sendEach" | "broadcast"
> {
  send: { readonly to: NodeId; readonly message: M };
  sendEach: readonly TypedEffectParams<M>["send"][];
  broadcast: { readonly to: readonly NodeId[]; readonly message: M };
}

/**
 * One action creator for each simulator effect, such as `send`. The created action does nothing if the `params`
 * callback returns null.
 */
type Calls<C, M extends Message> = {
  readonly [K in keyof EffectParams]: <E>(
    params: On<C, TypedEffectParams<M>[K] | null, E>,
  ) => Action<E>;
};

/**
 * Returns the functions that build the statechart and actions for one kind of node. Learners see the guard names in the
 * statechart. Delays return simulated µs on the node's clock. Context fields named `rules`, `parameters`, or `settings`
 * are updated when the user changes a setting.
 *
 * @typeParam C - The node's context.
 * @typeParam N - The table of events that the node can log.
 * @typeParam M - The union of the protocol's messages.
 * @typeParam In - The messages that the node receives, if their type names alone don't identify them.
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
      /**
       * Copies new settings into the context. Its optional argument lists the timers to restart when a parameter
       * changes.
       */
      applySettings,
      /** Builds the node's behavior from its chart. */
      machine,
      /** Updates the context with the fields that `f` returns. */
      assign: <E>(f: On<C, Partial<C>, E>): Action<E> => assign(withArgs(f) as never),
      /** Replies to the sender of the current message. Sends nothing if `answer` returns null. */
      reply: <E>(answer: On<C, M | null, E>): Action<E> =>
        calls.send((context, cause: E) => {
          const message = answer(context, cause);
          return message && { to: (cause as Received<E>).from, message };
        }),
      /** Restarts an `after` timer with a freshly evaluated delay. */
      restart: restartTimer,
      /** Logs one of the protocol's events. Logs nothing if `data` returns null. */
      log: <K extends keyof N & string, E>(
        name: K,
        data: On<C, LogDataOf<N[K]> | null, E>,
      ): Action<E> =>
        calls.log((context, message: E) => {
          const fields = data(context, message) as Readonly<Record<string, unknown>> | null;
          return fields && { name, data: fields };
        }),
    };
  };
}

/** The event that actions receive while a node boots. */
export interface BootEvent extends NodeEvent {
  readonly input: Boot;
}

/** The event that a client receives when the user requests an operation. */
export interface ManualRequest extends NodeEvent {
  readonly operation: Command;
}

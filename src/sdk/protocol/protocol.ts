/** The entry point for writing a protocol. Start with {@link protocol}. */
import type { Behavior, Boot, Message, NodeId } from "../../sim/behavior.ts";
import type { Settings } from "../../sim/settings.ts";
import type { Action, Chart } from "./chart.ts";
import type { LogEvents } from "../logs.ts";
import { createAction, type WriteAs } from "./action.ts";
import type { ProtocolNode } from "./node.ts";
import { setupMachine, type Delays, type Guards } from "./setup.ts";

/**
 * The fields that every node's context gets automatically, in addition to its `durable` and `volatile` fields. The
 * fields inherited from `Settings` are updated when the user changes a setting.
 */
export interface BaseContext extends Settings {
  readonly id: NodeId;
  /** The other nodes of the same kind. */
  readonly peers: readonly NodeId[];
}

/** The options that both overloads of {@link protocol} accept. */
interface CommonOptions<C, G, D> {
  /**
   * Conditions for transitions, as pure functions of `(context, event)`. Learners see the names in
   * the statechart, so write them as short phrases, such as `"has majority"`.
   */
  readonly guards?: G & Guards<C>;
  /**
   * The durations of the chart's `after` timers, as pure functions of `(context, random, clocks)`
   * that return simulated µs. A duration is evaluated each time its timer starts.
   */
  readonly delays?: D & Delays<C>;
  /**
   * If true, an action writes every durable field that it assigned, even if the value didn't change. The fields are
   * written in the order of assignment. By default, only changed fields are written, in the order of declaration.
   */
  readonly writeUnchanged?: boolean;
  /**
   * Overrides the value that is written to disk for a durable field, without changing the context. Use it for a rule
   * that makes a node leave one field out of a record that it writes.
   */
  readonly writeAs?: WriteAs<C>;
}

/** Options that define a node's context by its initial values, from which TypeScript infers the context's type. */
interface InferredContext<Durable, Volatile> {
  /** The fields that survive a crash, with the values that they start with when the disk is empty. */
  readonly durable?: Durable;
  /** The fields that are lost in a crash, with the values that they start with at every boot. */
  readonly volatile?: Volatile;
}

/** Options that define a node's context when its type `C` is declared explicitly instead of inferred. */
interface DeclaredContext<C> {
  /**
   * Returns the node's initial context. It runs at every boot, and then any values saved on disk overwrite the durable
   * fields. Fields named `rules`, `parameters`, or `settings` are kept up to date when the user changes a setting.
   */
  readonly initialContext: (boot: Boot) => C;
  /** The fields that survive a crash. Each one is stored on disk under its own name. */
  readonly durable?: readonly (keyof C & string)[];
}

/** The functions that {@link protocol} returns. Destructure the ones you need. */
export interface Protocol<M extends Message, L extends LogEvents, C, G, D, In extends Message> {
  /**
   * Builds the node's behavior from an XState chart. The keys of `on` are message types, the names of
   * timers started with `node.setTimer`, `command` (the user gave a client an operation), and
   * `settings`. A guard or action that expects a different message than its key is a type error.
   */
  readonly machine: (chart: Omit<Chart<C, G, D, In>, "context">) => Behavior;

  /**
   * Turns a function into an action for the chart's `actions`, `entry`, or `exit`. The function must be
   * synchronous and depend only on its arguments. Annotate `event` with the message that it handles, as
   * in `Received<Vote>`. If the function throws, the node crashes and the trace shows the error.
   */
  readonly action: <E>(
    body: (node: ProtocolNode<M, L, C, keyof D & string>, event: E) => void,
  ) => Action<E>;

  /** Shorthand for `action((node) => node.restartTimer(name))`. */
  readonly restartTimer: (name: keyof D & string) => Action<unknown>;

  /**
   * Returns the actions that copy new settings into the context. Every machine does this by default. Call this function
   * only if a settings change should also do something else, such as restart a timer:
   *
   *     on: { settings: { actions: applySettings({ workload: ["nextRequest"] }) } }
   */
  readonly applySettings: (
    timersByParameter?: Readonly<Record<string, readonly (keyof D & string)[]>>,
  ) => Action<unknown>[];
}

type Inferred<Durable, Volatile> = BaseContext & Readonly<Durable & Volatile>;
type None = Record<never, never>;

/**
 * Defines one kind of node. An XState chart describes its roles, guards, and timers, and its actions are
 * plain sequential functions that use a {@link ProtocolNode}.
 *
 *     const { machine, action } = protocol<Message, typeof logs>()({
 *       durable: { term: 0 },
 *       volatile: { votes: [] as NodeId[] },
 *       guards: { "newer term": (context, { term }: RequestVote) => term > context.term },
 *       delays: { electionTimeout: () => 300 * MILLISECOND },
 *     });
 *
 *     const grantVote = action((node, { term }: Received<RequestVote>) => {
 *       node.assign({ term });
 *       node.reply({ type: "Vote", term });
 *     });
 *
 *     export const server = machine({
 *       initial: "follower",
 *       on: { RequestVote: { guard: "newer term", target: ".follower", actions: grantVote } },
 *       states: { follower: { after: { electionTimeout: "candidate" } }, candidate: {} },
 *     });
 *
 * Durable fields are restored from disk at every boot. When `node.assign` changes one, the new value is
 * written before any message from that action or a later one is sent, wherever the call appears in the
 * function. A node therefore can't announce something and then forget it in a crash. (XState's own
 * `assign` action bypasses this, so don't use it.)
 *
 * The context consists of the `durable` fields, the `volatile` fields, and {@link BaseContext}. If the
 * initial values depend on the node's configuration, or if other files need the context's type, pass
 * that type as the third type argument (see the other overload).
 *
 * The empty `()` lets you name the message and log types while TypeScript infers everything else.
 *
 * @typeParam M - The union of the protocol's messages.
 * @typeParam L - The table of events that the node can log.
 */
export function protocol<M extends Message, L extends LogEvents>(): <
  Durable extends object = None,
  Volatile extends object = None,
  G extends Guards<Inferred<Durable, Volatile>> = None,
  D extends Delays<Inferred<Durable, Volatile>> = None,
>(
  options: InferredContext<Durable, Volatile> & CommonOptions<Inferred<Durable, Volatile>, G, D>,
) => Protocol<M, L, Inferred<Durable, Volatile>, G, D, M>;

/**
 * Defines one kind of node whose context has a type of its own. Everything else works as in the first
 * overload, but the context has only the fields that `initialContext` returns.
 *
 *     const { machine, action } = protocol<Message, typeof logs, ServerContext>()({
 *       initialContext: ({ id, members, settings }) => ({ ...settings, id, members, term: 0 }),
 *       durable: ["term"],
 *       guards: { … },
 *     });
 *
 * @typeParam M - The union of the protocol's messages.
 * @typeParam L - The table of events that the node can log.
 * @typeParam C - The node's context.
 * @typeParam In - The messages that the node receives, if they differ from those that it sends.
 */
export function protocol<
  M extends Message,
  L extends LogEvents,
  C extends object,
  In extends Message = M,
>(): <G extends Guards<C> = None, D extends Delays<C> = None>(
  options: DeclaredContext<C> & CommonOptions<C, G, D>,
) => Protocol<M, L, C, G, D, In>;

export function protocol(): unknown {
  return define;
}

type AnyContext = Readonly<Record<string, unknown>>;

function define(
  options: (DeclaredContext<AnyContext> | InferredContext<object, object>) &
    CommonOptions<AnyContext, None, None>,
): Protocol<Message, LogEvents, AnyContext, Guards<AnyContext>, Delays<AnyContext>, Message> {
  const { guards = {}, delays = {}, writeUnchanged = false, writeAs = {} } = options;
  const { initialContext, durable = [] } =
    "initialContext" in options ? options : normalize(options);
  const { machine, restartTimer, applySettings } = setupMachine<
    AnyContext,
    Guards<AnyContext>,
    Delays<AnyContext>,
    Message
  >(guards, delays);

  function context({ input }: { readonly input: Boot }): AnyContext {
    const restored = { ...initialContext(input) };
    for (const field of durable) if (field in input.disk) restored[field] = input.disk[field];
    return restored;
  }

  const config = { durable, writeUnchanged, writeAs, delays };
  return {
    machine: (chart) => machine({ ...chart, context }),
    action: (body) => createAction(config, body),
    restartTimer,
    applySettings,
  };
}

/** Converts the `durable` and `volatile` initial values in a protocol's options into an `initialContext` function. */
function normalize({
  durable = {},
  volatile = {},
}: InferredContext<object, object>): DeclaredContext<AnyContext> {
  return {
    initialContext: ({ id, peers, settings }) => ({
      id,
      peers,
      ...settings,
      ...volatile,
      ...durable,
    }),
    durable: Object.keys(durable),
  };
}

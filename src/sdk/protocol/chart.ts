/**
 * Types for a node's XState chart, which ensure that guards and actions match the message that triggers them. For
 * example, under `on: { Vote: … }`, an action that expects anything but a `Vote` is a type error. The event type isn't
 * checked for custom event names, or in `entry`, `exit`, and `always`, where any event can occur.
 */
import type { Boot, Command, Message, NodeEvent } from "../../sim/behavior.ts";
import type { Received } from "./machine.ts";

/** An action that handles events of type `E`. `sees` is a phantom field that exists only for type checking. */
export type Action<E> = object & { readonly sees?: (event: E) => void };

type Some<T> = T | readonly T[];

/** The transitions for an event `E`. `G` maps guard names to guards. */
type Transitions<G, E> = Some<
  | string
  | {
      readonly guard?: {
        [K in keyof G]: G[K] extends (state: never, event: E) => boolean ? K : never;
      }[keyof G];
      readonly target?: string;
      readonly reenter?: boolean;
      readonly actions?: Some<Action<E>>;
    }
>;

/** One state of a chart. `D` maps timer names to delays, and `M` is the union of the protocol's messages. */
interface State<G, D, M extends Message> {
  readonly id?: string;
  readonly type?: "parallel";
  readonly initial?: string;
  readonly states?: Readonly<Record<string, State<G, D, M>>>;
  readonly entry?: Some<Action<never>>;
  readonly exit?: Some<Action<never>>;
  readonly always?: Transitions<G, never>;
  readonly after?: { readonly [K in keyof D]?: Transitions<G, NodeEvent> };
  readonly on?: Readonly<Record<string, Transitions<G, never>>> & {
    readonly [K in M["type"] as string extends K ? never : K]?: Transitions<
      G,
      Received<M & { readonly type: K }>
    >;
  } & { readonly command?: Transitions<G, NodeEvent & { readonly operation: Command }> };
}

/** The root of a chart. `C` is the node's context. */
export interface Chart<C, G, D, M extends Message> extends State<G, D, M> {
  readonly context?: C | ((start: { readonly input: Boot }) => C);
}

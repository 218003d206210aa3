/**
 * A node's statechart as XState reads it, typed by message. Under `on: { Vote: … }` guards and actions see a `Vote`, and one that was
 * written for another message is a type error. Where any event may come (`entry`, `exit`, `always`) or a machine names its own, the
 * annotation of a guard or action is taken on trust.
 */
import type { Boot, Command, Message, NodeEvent } from "../../sim/behavior.ts";
import type { Received } from "./machine.ts";

/** An action that can be done for an event `E`. `sees` exists only as a type. */
export type Action<E> = object & { readonly sees?: (event: E) => void };

type Some<T> = T | readonly T[];

/** `G`: the guards by their names. */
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

/** `D`: the delays by their names. `M`: the protocol's messages. */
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

/** `C`: the node's memory. */
export interface Chart<C, G, D, M extends Message> extends State<G, D, M> {
  readonly context?: C | ((start: { readonly input: Boot }) => C);
}

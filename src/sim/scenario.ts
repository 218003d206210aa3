import type { Behavior, Disk, Message, NodeId, Operation } from "./behavior.ts";
import type { LinkConditions } from "./conditions.ts";
import type { Driver } from "./driver.ts";
import type { JournalOptions } from "./journal.ts";
import type { Topic } from "./byzantine.ts";
import type { Metric, Monitor } from "./monitor.ts";
import type { Parameter, Rule, Settings } from "./settings.ts";
import type { Micros } from "./time.ts";
import type { Choices } from "./variant.ts";
import type { InFlightMessage, World } from "./world.ts";

/** One participant. */
export interface NodeSpec {
  readonly id: NodeId;
  /** Nodes of one kind know each other as peers and share a presenter: `server`, `client`, … */
  readonly kind: string;
  readonly behavior: Behavior;
  readonly config?: unknown;
  /** What its disk holds at the first start; nothing by default. */
  readonly disk?: Disk;
  /** What another node hears when this one crashes: the operating system closes its connections. */
  readonly closes?: { readonly to: NodeId; readonly message: Message };
}

/** The nodes' names by kind, in order: what a {@link Boot} tells of them. */
export function membersOf(nodes: readonly NodeSpec[]): Readonly<Record<string, readonly NodeId[]>> {
  const members: Record<string, NodeId[]> = {};
  for (const { kind, id } of nodes) (members[kind] ??= []).push(id);
  return members;
}

/** What random trouble may do here; a fault outside the model is not held against the protocol. */
export interface FaultModel {
  readonly crash: boolean;
  /** Directions and whole links may be cut. */
  readonly cut: boolean;
  readonly partition: boolean;
  /** Its real systems speak TCP: cuts and partitions may be stalls (`stall.ts`), too. */
  readonly stall?: boolean;
  readonly pause: boolean;
  /** The largest share of lost messages, 0 to 1. */
  readonly loss: number;
  readonly duplication: number;
  /** Clock rates between 1 - drift and 1 + drift; 0 for true clocks. */
  readonly drift: number;
  /** How many nodes may be down at once. */
  readonly down: number;
  /** How many nodes may be traitors at once, by the scenario's treacheries; none where it is left out. */
  readonly traitors?: number;
}

/** One way to betray: what a Byzantine node of this protocol says in place of the truth. */
export interface ByzantineBehavior {
  /** As scripts write it: `lies`. */
  readonly id: string;
  readonly label: string;
  readonly help: string;
  /** The kinds of node that may. */
  readonly kinds: readonly string[];
  /**
   * What goes out in place of the message that the protocol wanted to send; null: nothing goes. Pure; asked for each
   * receiver, so that a traitor may tell everybody something else.
   */
  says(message: Message, about: { readonly from: NodeId; readonly to: NodeId }): Message | null;
}

/** An operation that a hand may ask of a client: `client c1 write x 1`. */
export interface OperationSpec {
  readonly f: string;
  readonly label: string;
  readonly arguments: readonly ("key" | "value")[];
}

/** The object that clients ask about, as judges of whole histories (`src/checker`) take it. */
export interface SharedObject {
  /** What it was before the run, as operations that would have made it so, with their answers. Left out: it was empty. */
  readonly initially?: readonly { readonly operation: Operation; readonly value?: unknown }[];
  /** A client's operation in the terms of the judges' models, where its own are others. */
  asModeled?(this: void, operation: Operation, client: NodeId): Operation;
}

/** What a choice at the start may change of a scenario. Its name, its settings and its rules stay. */
export type Variant<S extends Scenario = Scenario> = Partial<
  Omit<
    S,
    "id" | "version" | "parameters" | "rules" | "variant" | "variantUsesSeed" | "validateSettings"
  >
>;

/** Everything that a run is made of, but for seed and interventions. */
export interface Scenario {
  readonly id: string;
  /** Goes up when the same script may give another run. */
  readonly version: number;
  readonly nodes: readonly NodeSpec[];
  /**
   * The conditions of a direction where they differ from neutral; null where there is no link, which in a crowd
   * (`crowd.ts`) there always is.
   */
  links(from: NodeSpec, to: NodeSpec): Partial<LinkConditions> | null;
  /**
   * An adversary that sees the whole world and chooses the order of messages: how much longer a message that has reached its receiver
   * is held back, in simulated µs. Asked once for each message; it cannot lose one. Pure.
   */
  scheduler?(packet: InFlightMessage, world: World): Micros;
  readonly parameters: readonly Parameter[];
  /**
   * What is different under these choices of the knobs that are turned before the start (`Parameter.atStart`), each of which
   * has its value here. Under their first values, the scenario as it stands. `seed` is the run's seed if
   * `variantUsesSeed` is set, and 1 otherwise. Pure.
   */
  variant?(choices: Choices, seed: number): Variant;
  /** Set this if `variant` depends on the seed, for example to choose a hidden fault. Variants are then cached per seed. */
  readonly variantUsesSeed?: boolean;
  readonly rules: readonly Rule[];
  /**
   * Why nothing can run under these settings, in one sentence that names what to turn instead (R > N, a quorum of none);
   * null, and by default, when it can. Such settings are refused, in the page and in scripts. Pure.
   */
  validateSettings?(settings: Settings): string | null;
  readonly monitors: readonly Monitor[];
  readonly metrics: readonly Metric[];
  readonly faults: FaultModel;
  /** What a traitor may say here; nothing by default. */
  readonly byzantineBehaviors?: readonly ByzantineBehavior[];
  /** What a hand may have a traitor lie about; nothing by default. */
  readonly topics?: readonly Topic[];
  readonly operations: readonly OperationSpec[];
  /** Left out: what clients ask is in the judges' terms, and there was nothing before. */
  readonly object?: SharedObject;
  /** Keys that hands and the workload use. */
  readonly keys: readonly string[];
  /** The labels of timers that `fire` may name. */
  readonly timers: readonly string[];
  /**
   * Timers that a hand may tell whom they concern, with the words that may follow: `fire p nextLetter to q`. The timer's event then
   * has `to`. No node is told to turn to itself.
   */
  readonly receivers?: Readonly<Record<string, readonly string[]>>;
  /** How long after the last fault the system has to be well again, in simulated µs. */
  readonly recovery: Micros;
  /** Creates a driver that replaces the engine, to play back a fixed run. Such a run rejects interventions. */
  player?(options: JournalOptions): Driver;
}

import { streamOf, type Seed } from "./random.ts";
import { NEUTRAL, type LinkConditions } from "./conditions.ts";
import type { NodeId } from "./behavior.ts";
import type { Intervention, LinkRef } from "./intervention.ts";
import { LARGE_CLUSTER } from "./large-cluster.ts";
import type { Scenario } from "./scenario.ts";
import { MILLISECOND, type Micros } from "./time.ts";

/**
 * How long Linux retransmits before it closes a connection, with `tcp_retries2` = 15 (ip-sysctl in the Linux
 * documentation).
 */
const LINUX_TIMEOUT: Micros = 924_600 * MILLISECOND;

/** The current state of one direction of a link. */
export interface Link {
  readonly conditions: LinkConditions;
  /** The link's conditions (latency, loss, and so on) at the start of the run. */
  readonly usual: LinkConditions;
  /** True if the direction is cut or stalled. */
  readonly cut: boolean;
  /** If this direction is stalled, how long a sender retransmits before giving up, in simulated µs. Otherwise null. */
  readonly stall: Micros | null;
  readonly held: boolean;
  /** The key of the random number stream that determines message delays and losses in this direction. */
  readonly stream: number;
}

/** Link conditions set by interventions. They take precedence over the scenario's conditions. */
interface Overrides {
  readonly all: Partial<LinkConditions>;
  readonly links: ReadonlyMap<number, Partial<LinkConditions>>;
}
const NONE: Overrides = { all: {}, links: new Map() };

/**
 * The connectivity and conditions of all links. A network is immutable: interventions create new ones, and checkpoints
 * share them. Nodes are numbered in the scenario's order, and the link direction from node `from` to node `to` is
 * stored under the key `from * size + to`.
 */
export class Network {
  /** The number of nodes. If edits can add nodes, it's the most that there can be, so that link keys never change. */
  readonly size: number;
  /**
   * Whether any link is stalled. A stalled link is cut, but its messages wait for TCP retransmission instead of being
   * lost.
   */
  readonly stalls: boolean;
  /** Whether any link holds its messages for the user to deliver. */
  readonly hasHolds: boolean;
  /**
   * Caches the one-way links that have been looked up. They are created on demand, because a thousand nodes have a
   * million links and use few of them.
   */
  private readonly cache = new Map<number, Link | null>();

  private constructor(
    /** The scenario, including any edits so far. */
    readonly scenario: Scenario,
    private readonly seed: Seed,
    private readonly index: ReadonlyMap<NodeId, number>,
    private readonly overrides: Overrides,
    /** The overrides that were in effect at the start of the run. */
    private readonly usual: Overrides,
    /**
     * The one-way links that are cut. A link maps to null if it drops messages. It maps to the TCP connection timeout
     * if it is stalled, which means that messages wait for retransmission.
     */
    private readonly cuts: ReadonlyMap<number, Micros | null>,
    private readonly holds: ReadonlySet<number>,
    readonly holdAll: boolean,
    /** The groups of the current partition, or null if there is none. */
    readonly partition: readonly (readonly NodeId[])[] | null,
    /**
     * The TCP connection timeout for messages that wait to cross the partition. Null if the partition drops messages
     * instead, or if there is no partition.
     */
    readonly partitionStall: Micros | null,
    private readonly bridges: ReadonlySet<number>,
  ) {
    this.size = scenario.edit ? LARGE_CLUSTER : scenario.nodes.length;
    this.hasHolds = holdAll || holds.size > 0;
    this.stalls = partitionStall !== null || [...cuts.values()].some((stall) => stall !== null);
  }

  static of(scenario: Scenario, seed: Seed): Network {
    return new Network(
      scenario,
      seed,
      indexesOf(scenario),
      NONE,
      NONE,
      new Map(),
      new Set(),
      false,
      null,
      null,
      new Set(),
    );
  }

  /** Returns this network with its current link conditions saved as the starting conditions (`Link.usual`). */
  asBaseline(): Network {
    return this.overrides === this.usual ? this : this.with({ usual: this.overrides });
  }

  /** Returns this network for an edited scenario. Cuts, partitions, and changed conditions stay in effect. */
  withScenario(scenario: Scenario): Network {
    return this.with({ scenario });
  }

  /** Returns a node's index, or undefined if there is no such node. */
  indexOf(id: NodeId): number | undefined {
    return this.index.get(id);
  }

  /** Returns the one-way link from node index `from` to node index `to`, or null if the scenario has no such link. */
  link(from: number, to: number): Link | null {
    const direction = from * this.size + to;
    const known = this.cache.get(direction);
    if (known !== undefined) return known;
    const link = this.describe(from, to, direction);
    this.cache.set(direction, link);
    return link;
  }

  private describe(from: number, to: number, direction: number): Link | null {
    const sender = this.scenario.nodes[from];
    const receiver = this.scenario.nodes[to];
    if (!sender || !receiver || from === to) return null;
    const own = this.scenario.links(sender, receiver);
    if (own === null) return null;
    const under = ({ all, links }: Overrides): LinkConditions =>
      Object.assign({}, NEUTRAL, own, all, links.get(direction));
    const conditions = under(this.overrides);
    const single = this.cuts.get(direction);
    const parted = !this.bridges.has(direction) && this.separated(sender.id, receiver.id);
    return {
      conditions,
      usual: this.usual === this.overrides ? conditions : under(this.usual),
      cut: single !== undefined || parted,
      stall: single === undefined && parted ? this.partitionStall : (single ?? null),
      held: this.holdAll || this.holds.has(direction),
      stream: streamOf(this.seed, `${sender.id}>${receiver.id}`),
    };
  }

  /** Returns whether the partition separates two nodes. */
  private separated(a: NodeId, b: NodeId): boolean {
    if (!this.partition) return false;
    const groupOfA = this.partition.findIndex((group) => group.includes(a));
    const groupOfB = this.partition.findIndex((group) => group.includes(b));
    return groupOfA >= 0 && groupOfB >= 0 && groupOfA !== groupOfB;
  }

  /** Yields the sender and receiver indexes of every one-way link in the network. */
  *directions(): Generator<readonly [number, number]> {
    const count = this.scenario.nodes.length;
    for (let from = 0; from < count; from++) {
      for (let to = 0; to < count; to++) if (this.link(from, to)) yield [from, to];
    }
  }

  /**
   * Yields the sender and receiver indexes of each one-way link that an intervention has singled out by cutting it,
   * holding it, or changing its conditions.
   */
  *touched(): Generator<readonly [number, number]> {
    const numbers = new Set([...this.cuts.keys(), ...this.holds, ...this.overrides.links.keys()]);
    for (const direction of numbers)
      yield [Math.floor(direction / this.size), direction % this.size];
  }

  /** Returns the network after an intervention. Returns `this` if the intervention doesn't affect links. */
  after(what: Intervention): Network {
    switch (what.type) {
      case "cut":
        return this.cut(what.link, null);
      case "stall": {
        const { timeout = LINUX_TIMEOUT } = what;
        return "link" in what ? this.cut(what.link, timeout) : this.parted(what.groups, timeout);
      }
      case "heal": {
        if (what.link === null) return this.parted(null, null).with({ cuts: new Map() });
        const healed = this.numbers(what.link);
        return this.with({
          cuts: new Map([...this.cuts].filter(([direction]) => !healed.includes(direction))),
          bridges: this.partition ? added(this.bridges, healed) : this.bridges,
        });
      }
      case "partition":
        return this.parted(what.groups, null);
      case "hold":
        if (what.link === "timers") return this;
        return what.link === null
          ? this.with({ holdAll: true })
          : this.with({ holds: added(this.holds, this.numbers(what.link)) });
      case "release":
        if (what.link === "timers") return this;
        return what.link === null
          ? this.with({ holdAll: false, holds: new Set() })
          : this.with({ holds: removed(this.holds, this.numbers(what.link)) });
      case "latency":
        return this.conditioned(what.link, { latency: what.latency });
      case "loss":
        return this.conditioned(what.link, { loss: what.share });
      case "duplication":
        return this.conditioned(what.link, { duplication: what.share });
      case "order":
        return this.conditioned(what.link, { order: what.order });
      default:
        return this;
    }
  }

  private cut(link: LinkRef, stall: Micros | null): Network {
    const cuts = new Map(this.cuts);
    for (const direction of this.numbers(link)) cuts.set(direction, stall);
    return this.with({ cuts, bridges: removed(this.bridges, this.numbers(link)) });
  }

  private parted(partition: Network["partition"], partitionStall: Micros | null): Network {
    return this.with({ partition, partitionStall, bridges: new Set() });
  }

  private conditioned(link: LinkRef | null, change: Partial<LinkConditions>): Network {
    const { all, links } = this.overrides;
    if (link === null) {
      // Setting a condition for all links clears the per-link overrides of that condition.
      const kept = new Map(
        [...links].map(([direction, own]) => [direction, without(own, change)] as const),
      );
      return this.with({ overrides: { all: { ...all, ...change }, links: kept } });
    }
    const next = new Map(links);
    for (const direction of this.numbers(link))
      next.set(direction, { ...next.get(direction), ...change });
    return this.with({ overrides: { all, links: next } });
  }

  private numbers(link: LinkRef): number[] {
    const from = this.index.get(link.from) ?? -1;
    const to = this.index.get(link.to) ?? -1;
    return link.both ? [from * this.size + to, to * this.size + from] : [from * this.size + to];
  }

  private with(change: {
    scenario?: Scenario;
    overrides?: Overrides;
    usual?: Overrides;
    cuts?: ReadonlyMap<number, Micros | null>;
    holds?: ReadonlySet<number>;
    holdAll?: boolean;
    partition?: readonly (readonly NodeId[])[] | null;
    partitionStall?: Micros | null;
    bridges?: ReadonlySet<number>;
  }): Network {
    return new Network(
      change.scenario ?? this.scenario,
      this.seed,
      change.scenario ? indexesOf(change.scenario) : this.index,
      change.overrides ?? this.overrides,
      change.usual ?? this.usual,
      change.cuts ?? this.cuts,
      change.holds ?? this.holds,
      change.holdAll ?? this.holdAll,
      change.partition === undefined ? this.partition : change.partition,
      change.partitionStall === undefined ? this.partitionStall : change.partitionStall,
      change.bridges ?? this.bridges,
    );
  }
}

function indexesOf({ nodes }: Scenario): ReadonlyMap<NodeId, number> {
  return new Map(nodes.map((node, i) => [node.id, i]));
}

function added(set: ReadonlySet<number>, items: readonly number[]): ReadonlySet<number> {
  return new Set([...set, ...items]);
}

function removed(set: ReadonlySet<number>, items: readonly number[]): ReadonlySet<number> {
  return new Set([...set].filter((item) => !items.includes(item)));
}

function without(
  own: Partial<LinkConditions>,
  change: Partial<LinkConditions>,
): Partial<LinkConditions> {
  return Object.fromEntries(Object.entries(own).filter(([name]) => !(name in change)));
}

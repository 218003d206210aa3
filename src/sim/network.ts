import { streamOf, type Seed } from "./random.ts";
import { NEUTRAL, type LinkConditions } from "./conditions.ts";
import type { NodeId } from "./behavior.ts";
import type { Intervention, LinkRef } from "./intervention.ts";
import type { Scenario } from "./scenario.ts";
import { MILLISECOND, type Micros } from "./time.ts";

/** How long Linux retransmits before it gives a connection up: `tcp_retries2` = 15 (ip-sysctl in the kernel's documentation). */
const LINUX_TIMEOUT: Micros = 924_600 * MILLISECOND;

/** One direction of one link, as it is now. */
export interface Link {
  readonly conditions: LinkConditions;
  /** As they were when the run began. */
  readonly usual: LinkConditions;
  /** Nothing gets through: it is cut, or stalled. */
  readonly cut: boolean;
  /** Where it is stalled, how long a connection over it retransmits, in simulated µs; else null. */
  readonly stall: Micros | null;
  readonly held: boolean;
  /** Whose luck decides its latencies and losses. */
  readonly stream: number;
}

/** The conditions that scripts and hands have changed, over those of the scenario. */
interface Overrides {
  readonly all: Partial<LinkConditions>;
  readonly links: ReadonlyMap<number, Partial<LinkConditions>>;
}
const NONE: Overrides = { all: {}, links: new Map() };

/**
 * Who can reach whom, and how well. Immutable: an intervention makes a new one, and checkpoints share it. Nodes are
 * numbered in the scenario's order; a direction's number is `from * size + to`.
 */
export class Network {
  readonly size: number;
  /** Whether any direction is stalled. */
  readonly stalls: boolean;
  /** Filled on demand: a network of a thousand nodes uses few of its million directions. */
  private readonly cache = new Map<number, Link | null>();

  private constructor(
    private readonly scenario: Scenario,
    private readonly seed: Seed,
    private readonly index: ReadonlyMap<NodeId, number>,
    private readonly overrides: Overrides,
    /** What was changed before the run began. */
    private readonly usual: Overrides,
    /** With the timeout of those that are stalls. */
    private readonly cuts: ReadonlyMap<number, Micros | null>,
    private readonly holds: ReadonlySet<number>,
    readonly holdAll: boolean,
    /** The groups of the partition in force; null when there is none. */
    readonly partition: readonly (readonly NodeId[])[] | null,
    /** Its timeout, where the partition is a stall. */
    readonly partitionStall: Micros | null,
    private readonly bridges: ReadonlySet<number>,
  ) {
    this.size = scenario.nodes.length;
    this.stalls = partitionStall !== null || [...cuts.values()].some((stall) => stall !== null);
  }

  static of(scenario: Scenario, seed: Seed): Network {
    const index = new Map(scenario.nodes.map((node, i) => [node.id, i]));
    return new Network(
      scenario,
      seed,
      index,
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

  /** The network of a run that begins now. */
  asUsual(): Network {
    return this.overrides === this.usual ? this : this.with({ usual: this.overrides });
  }

  /** The direction between two nodes by number; null where the scenario has no link. */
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

  /** Whether the partition stands between two nodes. */
  private separated(a: NodeId, b: NodeId): boolean {
    if (!this.partition) return false;
    const groupOfA = this.partition.findIndex((group) => group.includes(a));
    const groupOfB = this.partition.findIndex((group) => group.includes(b));
    return groupOfA >= 0 && groupOfB >= 0 && groupOfA !== groupOfB;
  }

  /** Every direction that exists, as pairs of node numbers. */
  *directions(): Generator<readonly [number, number]> {
    for (let from = 0; from < this.size; from++) {
      for (let to = 0; to < this.size; to++) if (this.link(from, to)) yield [from, to];
    }
  }

  /** The directions that hands have cut, held or changed one by one, as pairs of node numbers. */
  *touched(): Generator<readonly [number, number]> {
    const numbers = new Set([...this.cuts.keys(), ...this.holds, ...this.overrides.links.keys()]);
    for (const direction of numbers)
      yield [Math.floor(direction / this.size), direction % this.size];
  }

  /** The network after an intervention that speaks of links; the same one when it does not. */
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
      // What is set for every link replaces what was set for single ones.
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
      this.scenario,
      this.seed,
      this.index,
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

/**
 * What a walk may do at a moment, chosen by what the kernel knows of the world: who has just acted, what travels, which
 * timers run, who is down. It knows no protocol.
 */
import type { NodeId, Operation } from "../sim/behavior.ts";
import type { Intervention } from "../sim/intervention.ts";
import type { OperationSpec, Scenario } from "../sim/scenario.ts";
import { applySetting, canWork } from "../sim/settings.ts";
import { MILLISECOND, SECOND, type Micros } from "../sim/time.ts";
import type { InFlightMessage, NodeState, World } from "../sim/world.ts";
import type { FaultBudget } from "./fault-budget.ts";
import type { Rng } from "./rng.ts";
import { someHolders, type Holdings } from "./holders.ts";

/** The kinds of move; each walk has its own weights for them. */
export const MOVES = [
  "crash",
  "reboot",
  "pause",
  "cut",
  "cut one way",
  "isolate",
  "isolate with company",
  "split",
  "split and ask",
  "split by data",
  "drop",
  "duplicate",
  "delay",
  "deliver",
  "drift",
  "skew",
  "fire",
  "fire twins",
  "request",
  "turn",
  "restart",
  "heal",
  "resume",
  "betray",
  "tamper",
] as const;

export type Move = (typeof MOVES)[number];

/** A move: what is done now, and what makes it good again later, unless the walk lets it be. */
export interface Action {
  readonly what: Intervention;
  /** What comes with it in the same instant. */
  readonly too?: readonly Intervention[];
  readonly after?: { readonly delay: Micros; readonly what: Intervention };
}

/** What a walk knows beyond the world. */
export interface MoveHints {
  /** The node that has just done something telling. */
  readonly focus: NodeId | null;
  /** Knobs that are the learner's own: no walk turns them. Null: none is, and what is promised may change, too. */
  readonly fixed: Readonly<Record<string, unknown>> | null;
  /** The kinds of operation that are mostly asked for; none: any. */
  readonly operations: readonly string[];
  holdings(): Holdings;
}

/** Moves in one world. */
export class Moves {
  private readonly servers: readonly NodeState[];
  private readonly others: readonly NodeState[];
  /** The key that the move is about; null: any. */
  private key: string | null = null;

  constructor(
    private readonly scenario: Scenario,
    private readonly world: World,
    private readonly left: FaultBudget,
    private readonly rng: Rng,
    private readonly aims: MoveHints,
  ) {
    this.servers = world.nodes.filter((node) => node.spec.kind !== "client");
    this.others = world.nodes.filter((node) => node.spec.kind === "client");
  }

  /** A move of a kind; null when there is none at this moment, or none is allowed any more. */
  make(kind: Move): Action | null {
    const { left } = this;
    switch (kind) {
      case "crash":
        return left.crashes > 0 ? this.crash() : null;
      case "reboot":
        return left.crashes > 0 ? this.reboot() : null;
      case "pause":
        return left.pauses > 0 ? this.pause() : null;
      case "cut":
        return left.cuts > 0 ? this.cut(true) : null;
      case "cut one way":
        return left.cuts > 0 ? this.cut(false) : null;
      case "isolate":
        return left.partitions > 0 ? this.isolate() : null;
      case "isolate with company":
        return left.partitions > 0 ? this.isolateWithCompany() : null;
      case "split":
        return left.partitions > 0 ? this.split(0.75) : null;
      case "split and ask":
        return left.partitions > 0 ? this.split(1) : null;
      case "split by data":
        return left.partitions > 0 ? this.splitByData() : null;
      case "drop":
      case "duplicate":
        return left[kind === "drop" ? "drops" : "duplicates"] > 0 ? this.onMessage(kind) : null;
      case "delay":
        return left.delays > 0 ? this.delay() : null;
      case "deliver":
        return left.delays > 0 ? this.onMessage("deliver") : null;
      case "drift":
        return left.drifts > 0 ? this.drift() : null;
      case "skew":
        return left.drifts >= this.servers.length ? this.skew() : null;
      case "fire":
        return left.fires > 0 ? this.fire() : null;
      case "fire twins":
        return left.fires > 1 ? this.fireTwins() : null;
      case "turn":
        return this.turn();
      case "request":
        return left.requests > 0 ? this.request() : null;
      case "restart":
        return this.restart();
      case "heal":
        return this.heal();
      case "resume":
        return this.resume();
      case "tamper":
        return this.tamper();
      case "betray":
        return left.betrayals > 0 ? this.betray() : null;
    }
  }

  // ── Nodes ───────────────────────────────────────────────────────────────────────────────────────────────────

  private victim(): NodeState | null {
    const up = this.servers.filter((node) => node.status === "up");
    const unwell = this.servers.length - up.length;
    if (up.length === 0 || unwell >= this.scenario.faults.down) return null;
    return this.chosen(up);
  }

  private crash(): Action | null {
    const node = this.victim()?.spec.id;
    if (node === undefined) return null;
    const what: Intervention = { type: "crash", node };
    if (this.rng.chance(0.3)) return { what };
    return { what, after: { delay: this.while(), what: { type: "restart", node, wiped: false } } };
  }

  private reboot(): Action | null {
    const node = this.victim()?.spec.id;
    if (node === undefined) return null;
    const delay = this.rng.between(1, 20) * MILLISECOND;
    return {
      what: { type: "crash", node },
      after: { delay, what: { type: "restart", node, wiped: false } },
    };
  }

  private pause(): Action | null {
    const node = this.victim()?.spec.id;
    return node === undefined
      ? null
      : {
          what: { type: "pause", node },
          after: { delay: this.while(), what: { type: "resume", node } },
        };
  }

  /** An honest node turns traitor, often for good; no more at once than the fault model has. */
  private betray(): Action | null {
    const { faults, byzantineBehaviors = [] } = this.scenario;
    const honest = this.world.nodes.filter(({ traitor }) => traitor === null);
    const able = honest.filter(({ spec }) =>
      byzantineBehaviors.some(({ kinds }) => kinds.includes(spec.kind)),
    );
    if (this.world.nodes.length - honest.length >= (faults.traitors ?? 0) || able.length === 0)
      return null;
    const { spec } = this.chosen(able);
    const { id: as } = this.rng.pick(
      byzantineBehaviors.filter(({ kinds }) => kinds.includes(spec.kind)),
    );
    const what: Intervention = { type: "traitor", node: spec.id, as };
    if (this.rng.chance(0.7)) return { what };
    const repents: Intervention = { type: "traitor", node: spec.id, as: null };
    return { what, after: { delay: this.while(), what: repents } };
  }

  /** One clock goes wrong, as far as the fault model has it; often another one goes wrong the other way. */
  private drift(): Action | null {
    const most = this.scenario.faults.drift * this.rng.pick([1, 1, 1, 0.5]);
    const share = this.rng.chance(0.5) ? most : -most;
    const one = this.chosen(this.servers);
    const what = drifting(one, share);
    const others = this.servers.filter((node) => node !== one);
    if (this.left.drifts < 2 || others.length === 0 || this.rng.chance(0.4)) return { what };
    return { what, too: [drifting(this.rng.pick(others), -share)] };
  }

  /** One clock against all others: it runs as slow and they as fast as the fault model has it, or the other way round. */
  private skew(): Action | null {
    const most = this.scenario.faults.drift;
    const share = this.rng.chance(0.5) ? most : -most;
    const one = this.chosen(this.servers);
    const others = this.servers.filter((node) => node !== one);
    const action = {
      what: drifting(one, share),
      too: others.map((node) => drifting(node, -share)),
    };
    // Clocks are trusted where nobody can be asked: often the one that differs is soon alone with its own.
    if (this.left.partitions === 0 || others.length === 0 || this.rng.chance(0.4)) return action;
    const delay = this.rng.between(100, 3_000) * MILLISECOND;
    return {
      ...action,
      after: {
        delay,
        what: this.partition([[one.spec.id], others.map(({ spec }) => spec.id)]).what,
      },
    };
  }

  /** What no fault model has, and a hand on the page can do all the same. */
  private tamper(): Action {
    const node = this.chosen(this.servers).spec.id;
    const link = this.rng.pick([null, "timers"] as const);
    const offset = this.rng.pick([-60, -5, 5, 60]) * SECOND;
    const delay = this.while();
    const victim = this.left.crashes > 0 ? this.victim()?.spec.id : undefined;
    return this.rng.pick<Action>([
      { what: { type: "clock", node, offset } },
      {
        what: { type: "clock", node, offset },
        after: { delay, what: { type: "clock", node, offset: 0 } },
      },
      ...(victim === undefined ? [] : [wiping(victim, this.rng.between(1, 20) * MILLISECOND)]),
      { what: { type: "hold", link }, after: { delay, what: { type: "release", link } } },
      {
        what: { type: "slow", node, by: this.rng.between(20, 400) * MILLISECOND },
        after: { delay, what: { type: "slow", node, by: 0 } },
      },
    ]);
  }

  private restart(): Action | null {
    const down = this.world.nodes.filter((node) => node.status === "crashed");
    return down.length === 0
      ? null
      : { what: { type: "restart", node: this.rng.pick(down).spec.id, wiped: false } };
  }

  private resume(): Action | null {
    const paused = this.world.nodes.filter((node) => node.status === "paused");
    return paused.length === 0
      ? null
      : { what: { type: "resume", node: this.rng.pick(paused).spec.id } };
  }

  // ── Links ───────────────────────────────────────────────────────────────────────────────────────────────────

  private cut(both: boolean): Action | null {
    const { network, nodes, packets } = this.world;
    const open = [...network.directions()].filter(([a, b]) => !network.link(a, b)!.cut);
    if (open.length === 0) return null;
    const near = open.filter(([a, b]) => [a, b].some((i) => nodes[i]!.spec.id === this.aims.focus));
    const used = near.filter(([a, b]) =>
      [...packets.values()].some((packet) => packet.from === a && packet.to === b),
    );
    const from = this.rng.pick([used, near, open].filter((list) => list.length > 0));
    const [a, b] = this.rng.pick(from);
    const link = { from: nodes[a]!.spec.id, to: nodes[b]!.spec.id, both };
    const what: Intervention = { type: "cut", link };
    return this.rng.chance(0.5)
      ? { what }
      : { what, after: { delay: this.while(), what: { type: "heal", link } } };
  }

  private isolate(): Action | null {
    const alone = this.chosen(this.servers).spec.id;
    const others = this.servers.map((node) => node.spec.id).filter((id) => id !== alone);
    if (others.length === 0) return null;
    return this.partition([[alone], others]);
  }

  private isolateWithCompany(): Action | null {
    const first = this.chosen(this.servers).spec.id;
    const rest = this.servers.map((node) => node.spec.id).filter((id) => id !== first);
    if (rest.length < 2) return null;
    const second = this.rng.pick(rest);
    return this.partition([[first, second], rest.filter((id) => id !== second)]);
  }

  /**
   * Any two sides; where there is a border already, often the same with a node or two gone over.
   * @param asking as for `partition`.
   */
  private split(asking: number): Action | null {
    const ids = this.servers.map(({ spec }) => spec.id);
    if (ids.length < 2) return null;
    const { partition } = this.world.network;
    const one =
      partition !== null && this.rng.chance(0.6)
        ? this.shifted(ids, partition[0] ?? [])
        : this.some(ids);
    const other = ids.filter((id) => !one.includes(id));
    return one.length === 0 || other.length === 0 ? null : this.partition([one, other], asking);
  }

  /** Those that hold something on one side, sometimes with one more, and the rest on the other. Where all hold the same: any two sides. */
  private splitByData(): Action | null {
    const { rng, aims } = this;
    const holders = someHolders(aims.holdings(), aims.focus, rng);
    if (holders === null) return this.split(0.75);
    const ids = this.servers.map(({ spec }) => spec.id);
    const rest = ids.filter((id) => !holders.nodes.includes(id));
    const company = rest.length > 1 && rng.chance(0.3) ? rng.pick(rest) : null;
    const one = ids.filter((id) => holders.nodes.includes(id) || id === company);
    this.key = this.scenario.keys.find((key) => key === holders.column) ?? null;
    return this.partition([one, rest.filter((id) => id !== company)]);
  }

  /** Some of the servers, but not all; often neither one alone nor all but one. */
  private some(ids: readonly NodeId[]): NodeId[] {
    const least = ids.length > 3 && this.rng.chance(0.5) ? 2 : 1;
    const count = this.rng.between(least, ids.length - least);
    const left = [...ids];
    return Array.from({ length: count }, () => {
      const one = this.rng.pick(left);
      left.splice(left.indexOf(one), 1);
      return one;
    });
  }

  /** A side after one node or two have gone over: anybody but whom it is about. */
  private shifted(ids: readonly NodeId[], side: readonly NodeId[]): NodeId[] {
    const others = ids.filter((id) => id !== this.aims.focus);
    const movers = this.rng.chance(0.7)
      ? [this.rng.pick(others)]
      : [this.rng.pick(others), this.rng.pick(others)];
    return ids.filter((id) => side.includes(id) !== movers.includes(id));
  }

  /**
   * Each client goes to one side or the other, or hears both.
   * @param asking how likely clients are asked for something at once: who is cut off learns of that late.
   */
  private partition(groups: readonly (readonly NodeId[])[], asking = 0.75): Action {
    const sides = groups.map((group) => [...group]);
    for (const { spec } of this.others) {
      const side = this.rng.between(0, sides.length);
      sides[side]?.push(spec.id);
    }
    const action = {
      what: { type: "partition", groups: sides } satisfies Intervention,
      too: this.rng.chance(asking) ? this.requests() : [],
    };
    if (this.rng.chance(0.6)) return action;
    const delay = this.rng.chance(0.5) ? this.while() : this.rng.between(1, 8) * SECOND;
    return { ...action, after: { delay, what: { type: "heal", link: null } } };
  }

  private heal(): Action | null {
    const { network } = this.world;
    const broken = [...network.directions()].some(([a, b]) => network.link(a, b)!.cut);
    return broken ? { what: { type: "heal", link: null } } : null;
  }

  // ── Messages and timers ─────────────────────────────────────────────────────────────────────────────────────

  private packet(): InFlightMessage | null {
    const waiting = [...this.world.packets.values()].filter(
      (packet) => packet.fate === "arrives" && packet.waits === null,
    );
    if (waiting.length === 0) return null;
    const { nodes } = this.world;
    const near = waiting.filter((packet) =>
      [packet.from, packet.to].some((i) => nodes[i]!.spec.id === this.aims.focus),
    );
    return this.rng.pick(near.length > 0 && this.rng.chance(0.8) ? near : waiting);
  }

  private onMessage(kind: "drop" | "duplicate" | "deliver"): Action | null {
    const packet = this.packet();
    return packet && { what: { type: kind, message: packet.id } };
  }

  private delay(): Action | null {
    const packet = this.packet();
    return packet && { what: { type: "delay", message: packet.id, by: this.while() } };
  }

  private fire(): Action | null {
    const running = this.world.nodes.filter(
      (node) => node.status === "up" && node.timers.length > 0,
    );
    if (running.length === 0) return null;
    const servers = running.filter((node) => node.spec.kind !== "client");
    const some = servers.length > 0 && this.rng.chance(0.7) ? servers : running;
    const node = this.rng.chance(0.3) ? this.chosen(some) : this.rng.pick(some);
    const timer = this.rng.pick(node.timers).label;
    return { what: { type: "fire", node: node.spec.id, timer } };
  }

  /** The same timer of two nodes of a kind: who would have been first is second. */
  private fireTwins(): Action | null {
    const up = this.servers.filter((node) => node.status === "up" && node.timers.length > 0);
    if (up.length < 2) return null;
    const one = this.rng.pick(up);
    const { label } = this.rng.pick(one.timers);
    const others = up.filter(
      (node) => node !== one && node.timers.some((timer) => timer.label === label),
    );
    if (others.length === 0) return null;
    const other = this.rng.pick(others);
    return {
      what: { type: "fire", node: one.spec.id, timer: label },
      too: [{ type: "fire", node: other.spec.id, timer: label }],
    };
  }

  /** A knob that may be turned while the run goes on. Where some are the learner's own, no other one may change what is promised. */
  private turn(): Action | null {
    const { fixed } = this.aims;
    const { nodes, settings } = this.world;
    // A switch reaches a paused node at once, as no message would: what it did then would be nobody's fault.
    if (nodes.some((node) => node.status === "paused")) return null;
    const turns = this.scenario.parameters.flatMap(({ id, atStart, excludeFromSearch, values }) =>
      atStart || excludeFromSearch || (fixed !== null && Object.hasOwn(fixed, id))
        ? []
        : values
            .filter(({ value }) => value !== settings.parameters[id])
            .map(({ value }) => ({ type: "set" as const, parameter: id, value })),
    );
    const possible = turns.filter((turn) => {
      const after = applySetting(settings, turn);
      if (!canWork(this.scenario, after)) return false;
      return (
        fixed === null ||
        this.scenario.monitors.every(
          (monitor) =>
            (monitor.guaranteed?.(settings) ?? true) === (monitor.guaranteed?.(after) ?? true),
        )
      );
    });
    return possible.length === 0 ? null : { what: this.rng.pick(possible) };
  }

  // ── Clients ─────────────────────────────────────────────────────────────────────────────────────────────────

  /** One client is asked for something, or all at once: what comes together may be what must not. */
  private request(): Action | null {
    const clients = this.others.filter((node) => node.status === "up");
    if (clients.length === 0 || this.scenario.operations.length === 0) return null;
    if (this.rng.chance(0.5)) {
      const [what, ...too] = this.requests();
      if (what) return { what, too };
    }
    return { what: this.asked(this.chosen(clients), this.operation(), this.values(1)[0]!) };
  }

  /** Each client is asked for something, mostly the same kind of thing, but not the same. */
  private requests(): Intervention[] {
    if (this.scenario.operations.length === 0) return [];
    const clients = this.others.filter((node) => node.status === "up");
    const some = clients.slice(0, this.left.requests);
    const kind = this.operation();
    const alike = this.rng.chance(0.7);
    const values = this.values(some.length);
    return some.map((client, i) => this.asked(client, alike ? kind : this.operation(), values[i]!));
  }

  /** Operations that name no key concern the whole service: what they can break is rarer, and more. */
  private operation(): OperationSpec {
    const { operations } = this.scenario;
    const wanted = operations.filter(({ f }) => this.aims.operations.includes(f));
    if (wanted.length > 0 && this.rng.chance(0.8)) return this.rng.pick(wanted);
    const keyless = operations.filter((spec) => !spec.arguments.includes("key"));
    return this.rng.pick(keyless.length > 0 && this.rng.chance(0.75) ? keyless : operations);
  }

  private asked(client: NodeState, spec: OperationSpec, about: string): Intervention {
    const operation: { -readonly [K in keyof Operation]: Operation[K] } = { f: spec.f };
    const keyed = spec.arguments.includes("key");
    if (keyed) operation.key = this.key ?? this.rng.pick(this.scenario.keys);
    if (spec.arguments.includes("value"))
      operation.value = keyed ? `s${this.world.lastEvent}` : about;
    return { type: "client", client: client.spec.id, operation };
  }

  /** Without a key a value speaks of servers: of one, each value of another, or of a set of them. */
  private values(count: number): string[] {
    const left = this.servers.map(({ spec }) => spec.id);
    return Array.from({ length: count }, () => {
      if (left.length === 0 || this.rng.chance(0.15)) return this.setOfServers();
      const one = this.rng.chance(0.3) ? this.chosen(this.servers).spec.id : this.rng.pick(left);
      if (left.includes(one)) left.splice(left.indexOf(one), 1);
      return one;
    });
  }

  private setOfServers(): string {
    const some = this.servers.filter(() => this.rng.chance(0.6));
    return (some.length > 0 ? some : this.servers).map((node) => node.spec.id).join("+");
  }

  /** Who has just done something telling, or who is in a mode that no other of its kind is in, or anybody. */
  private chosen(nodes: readonly NodeState[]): NodeState {
    const focus = nodes.find((node) => node.spec.id === this.aims.focus);
    if (focus && this.rng.chance(0.75)) return focus;
    const singular = nodes.filter(
      (node) => node.status === "up" && !this.world.nodes.some((other) => alike(node, other)),
    );
    return this.rng.pick(singular.length > 0 && this.rng.chance(0.7) ? singular : nodes);
  }

  /** How long something lasts: a blink, a message's way, a timeout, or longer. */
  private while(): Micros {
    return this.rng.pick([
      this.rng.between(1, 50) * MILLISECOND,
      this.rng.between(50, 500) * MILLISECOND,
      this.rng.between(500, 3_000) * MILLISECOND,
      this.rng.between(1, 8) * SECOND,
    ]);
  }
}

/** The node goes down and comes back without its disk. */
function wiping(node: NodeId, delay: Micros): Action {
  return {
    what: { type: "crash", node },
    after: { delay, what: { type: "restart", node, wiped: true } },
  };
}

/** The node's clock runs fast by this share, or slow where it is negative. */
function drifting(node: NodeState, by: number): Intervention {
  return { type: "drift", node: node.spec.id, rate: Math.round(1_000 * (1 + by)) * 1_000 };
}

/** Whether another node of the same kind is in the same mode. */
function alike(node: NodeState, other: NodeState): boolean {
  return other !== node && other.spec.kind === node.spec.kind && other.stateName === node.stateName;
}

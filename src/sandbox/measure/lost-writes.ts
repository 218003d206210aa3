/** Finds the writes that a store confirmed and then lost. A write costs constant time, plus that again per failover or wiped disk. */
import {
  formatSpan,
  logEventMatcher,
  MILLISECOND,
  Mutable,
  type Micros,
  type NodeId,
  type NodeState,
  type TraceEvent,
  type World,
} from "#sdk";
import type { ServerSettings } from "../design/kinds.ts";
import { memoryOf } from "../parts/component.ts";
import type { NodeConfig } from "../parts/config.ts";
import { Fifo } from "../parts/fifo.ts";
import type { Drive } from "../stores/mounted.ts";
import type { ConfirmedWrite } from "../stores/operations.ts";
import type { Authority, Store } from "../stores/store.ts";
import type { LOGS } from "../text.ts";
import type { Anomalies } from "./anomalies.ts";
import { isOnDisk, versionsInFlight } from "./replica-set.ts";

/** How many of a store's latest writes are checked again when its authority changes or a disk is wiped. */
const REMEMBERED = 50_000;
/** How often the writes that survive only in messages are checked again. */
const RECHECK = 50 * MILLISECOND;

const logged = logEventMatcher<typeof LOGS>();

interface Remembered {
  readonly write: ConfirmedWrite;
  /** When the write was confirmed, in simulated µs. */
  readonly at: Micros;
}

/** What the checker knows about one store. */
class Ledger extends Mutable {
  /** The confirmed writes that haven't been lost, oldest first. */
  readonly writes = new Fifo<Remembered>();
  /** The latest claim of the node with the highest term. It still stands while that node is down. */
  authority: Authority | null = null;
  /** The index of that node, and the creation time of its drive, which changes if it's wiped. */
  holder = { index: -1, created: -1 };
  /** The term of each node's latest claim, and the creation time of its drive then, by node index. */
  readonly claims = new Map<number, { readonly term: number; readonly created: Micros }>();
  /** For a leaderless store, the creation time of each node's drive. */
  readonly drives = new Map<NodeId, Micros>();
  /** For a leaderless store, the writes that were on no disk when they were last checked. */
  readonly missing: Remembered[] = [];
  /** When `missing` is checked next, in simulated µs. */
  recheckAt = 0;

  /** @param generation - Distinguishes this store from a removed one with the same name. */
  constructor(readonly generation: number) {
    super();
  }

  remember(remembered: Remembered): void {
    this.writes.push(remembered);
    if (this.writes.length > REMEMBERED) this.writes.shift();
  }
}

function driveCreated(node: NodeState | undefined): Micros {
  return (node?.disk["data"] as Drive | undefined)?.created ?? -1;
}

export class LostWriteChecker extends Mutable {
  /** The number of lost writes, by the name of the store. */
  counts: Readonly<Record<string, number>> = {};
  private readonly ledgers = new Map<string, Ledger>();

  constructor(private readonly anomalies: Anomalies) {
    super();
  }

  /** Follows one step of a store's node. */
  observe(node: NodeState, events: readonly TraceEvent[], world: World): void {
    const { component, generation, removed } = node.spec.config as NodeConfig;
    if (removed) return;
    let ledger = this.ledgers.get(component);
    if (ledger?.generation !== generation)
      this.ledgers.set(component, (ledger = new Ledger(generation)));
    if (node.spec.kind === "quorum") return this.observeReplica(ledger, node, events, world);
    const claim = (memoryOf(node) as Store<ServerSettings> | null)?.authority;
    if (claim && events.length > 0 && this.accept(ledger, claim, node, world))
      this.recheck(component, ledger, events.at(-1)!, node);
    for (const event of events)
      for (const write of logged(event, "confirmed")?.data.writes ?? []) {
        if (ledger.authority?.contents.holds(write) === false) {
          const successor = world.nodes[ledger.holder.index]!.spec.id;
          this.count(
            component,
            write,
            event,
            () =>
              `${write.by} confirmed a write to ${write.key} after ${successor} had replaced it, so the write is lost.`,
          );
          continue;
        }
        ledger.remember({ write, at: event.time });
      }
  }

  /**
   * Follows a node of a leaderless store. A write is lost once no disk has it or a newer version, as a copy or a hint,
   * and no message can bring it back. Only wiping a disk can cause that.
   */
  private observeReplica(
    ledger: Ledger,
    node: NodeState,
    events: readonly TraceEvent[],
    world: World,
  ): void {
    const last = events.at(-1);
    if (last === undefined) return;
    const { id, component, members } = node.spec.config as NodeConfig;
    const { writes, drives, missing } = ledger;
    const check = (remembered: Remembered): void => {
      if (isOnDisk(remembered.write, members, world)) ledger.remember(remembered);
      else missing.push(remembered);
    };
    const created = driveCreated(node);
    if (drives.get(id) !== created) {
      drives.set(id, created);
      ledger.recheckAt = 0;
      for (let left = writes.length; left > 0; left--) check(writes.shift()!);
    }
    for (const event of events)
      for (const write of logged(event, "confirmed")?.data.writes ?? [])
        check({ write, at: event.time });
    if (missing.length === 0 || world.time < ledger.recheckAt) return;
    ledger.recheckAt = world.time + RECHECK;
    const inFlight = versionsInFlight(members, world);
    for (const remembered of missing.splice(0)) {
      const { write, at } = remembered;
      if (isOnDisk(write, members, world)) ledger.remember(remembered);
      else if ((inFlight.get(write.key) ?? 0) >= write.version) missing.push(remembered);
      else
        this.count(
          component,
          write,
          last,
          () =>
            `${write.by} confirmed a write to ${write.key}, but ${formatSpan(last.time - at)} later, every disk that had it had been wiped.`,
        );
    }
  }

  /** Records a node's claim, unless a newer one outranks it. Returns whether the authority has changed. */
  private accept(ledger: Ledger, claim: Authority, node: NodeState, { nodes }: World): boolean {
    const { authority, holder, claims } = ledger;
    const created = driveCreated(node);
    const previous = claims.get(node.index);
    const tookOver = previous?.term !== claim.term || previous.created !== created;
    if (tookOver) claims.set(node.index, { term: claim.term, created });
    // Terms can start over after a wipe, but a leader that was replaced before the wipe is still out of date.
    const isNew =
      authority === null ||
      claim.term > authority.term ||
      (tookOver && driveCreated(nodes[holder.index]) !== holder.created);
    if (isNew) ledger.holder = { index: node.index, created };
    if (ledger.holder.index === node.index) ledger.authority = claim;
    return isNew;
  }

  /** Checks every remembered write against a new authority, before that node can accept writes that hide a loss. */
  private recheck(
    store: string,
    { writes, authority }: Ledger,
    event: TraceEvent,
    { spec }: NodeState,
  ): void {
    for (let left = writes.length; left > 0; left--) {
      const remembered = writes.shift()!;
      const { write, at } = remembered;
      if (authority!.contents.holds(write)) writes.push(remembered);
      else
        this.count(
          store,
          write,
          event,
          () =>
            `${write.by} confirmed a write to ${write.key}, but ${spec.id} took over ${formatSpan(event.time - at)} later without it.`,
        );
    }
  }

  private count(
    store: string,
    { request }: ConfirmedWrite,
    event: TraceEvent,
    describe: () => string,
  ): void {
    this.counts = { ...this.counts, [store]: (this.counts[store] ?? 0) + 1 };
    this.anomalies.add("lost-writes", request, event, describe);
  }
}

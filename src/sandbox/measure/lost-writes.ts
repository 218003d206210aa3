/** Finds the writes that a store confirmed and then lost. A write costs constant time, plus that again per failover. */
import {
  formatSpan,
  logEventMatcher,
  Mutable,
  type Micros,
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

/** How many of a store's latest writes are checked again when its authority changes. */
const REMEMBERED = 50_000;

const logged = logEventMatcher<typeof LOGS>();

/** What the checker knows about one store. */
class Ledger extends Mutable {
  /** The confirmed writes that haven't been lost, oldest first. */
  readonly writes = new Fifo<{ readonly write: ConfirmedWrite; readonly at: Micros }>();
  /** The latest claim of the node with the highest term. It still stands while that node is down. */
  authority: Authority | null = null;
  /** The index of that node, and the creation time of its drive, which changes if it's wiped. */
  holder = { index: -1, created: -1 };
  /** The term of each node's latest claim, and the creation time of its drive then, by node index. */
  readonly claims = new Map<number, { readonly term: number; readonly created: Micros }>();

  /** @param generation - Distinguishes this store from a removed one with the same name. */
  constructor(readonly generation: number) {
    super();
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
        ledger.writes.push({ write, at: event.time });
        if (ledger.writes.length > REMEMBERED) ledger.writes.shift();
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

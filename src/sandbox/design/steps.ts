/** What a service does with a request, which follows from its wires. */
import { isBroker, isStore, type Kind } from "./kinds.ts";

/** The facts about an outgoing wire that decide its place among the steps. */
export interface Callee {
  readonly kind: Kind;
  readonly on: "all" | "read" | "write";
}

/**
 * One step. `callees` are indexes into the service's wires, and several are called in parallel.
 *
 * - `lookup`: Reads a cache. A hit continues at the step with index `onHit`.
 * - `fill`, `invalidate`: Updates a cache without waiting for it.
 * - `store`: Reads or writes a store.
 * - `call`: Calls other services, or publishes to a queue or a log.
 */
export type Step =
  | { readonly type: "lookup"; readonly callees: readonly number[]; readonly onHit: number }
  | {
      readonly type: "fill" | "invalidate" | "store" | "call";
      readonly callees: readonly number[];
    };

/**
 * Lists a service's steps. A read tries the caches, then the first store, and fills the caches that missed. Without a
 * store, the caches stand in front of the other services instead. A write goes to every store and invalidates the
 * caches. Both then call the other services and finally publish.
 */
export function stepsFor(
  request: "read" | "write",
  wires: readonly Callee[],
  parallel: boolean,
): readonly Step[] {
  const used = (test: (kind: Kind) => boolean): number[] =>
    wires.flatMap(({ kind, on }, i) => (test(kind) && (on === "all" || on === request) ? i : []));
  const each = (type: Exclude<Step["type"], "lookup">, callees: readonly number[]): Step[] =>
    callees.map((callee) => ({ type, callees: [callee] }));
  const caches = used((kind) => kind === "cache");
  const stores = each("store", used(isStore));
  const others = used(
    (kind) => !isStore(kind) && !isBroker(kind) && kind !== "cache" && kind !== "registry",
  );
  const calls: Step[] =
    parallel && others.length > 1 ? [{ type: "call", callees: others }] : each("call", others);
  const publishes = each("call", used(isBroker));
  const [source, rest] = stores.length > 0 ? [stores, calls] : [calls, []];
  if (request === "write") return [...source, ...each("invalidate", caches), ...rest, ...publishes];
  const reads = stores.length > 0 ? stores.slice(0, 1) : source;
  // The fills are in reverse order, so that a hit can skip its own cache's fill and still fill the earlier caches.
  const end = 2 * caches.length + reads.length;
  const lookups = caches.map((cache, i): Step => ({
    type: "lookup",
    callees: [cache],
    onHit: end - i,
  }));
  return [...lookups, ...reads, ...each("fill", caches.toReversed()), ...rest, ...publishes];
}

/**
 * Checks a history of register reads and writes for sequential and causal consistency while a run is in progress. It
 * assumes that no value is written twice.
 *
 * A graph records what must come first: program order, and each write before the reads that return it. A history is
 * causally consistent (CC) if and only if the graph has no cycle and no read returns a value that was overwritten in
 * its causal past (Bouajjani et al. 2017, table 2).
 *
 * Sequential consistency adds edges. If w' precedes a read of w, it precedes w, and if it follows w, it follows the
 * read (Gibbons and Korach 1997). A cycle proves that no order exists. Without a cycle, an order almost always exists,
 * but deciding that is NP-complete. The check can therefore miss a violation, but it never reports a false one.
 */
import type { EventId, NodeId, Outcome, TraceEvent } from "#sdk";

/** One read or write. */
export interface Access {
  readonly client: NodeId;
  readonly writes: boolean;
  readonly key: string;
  /** The value that was written or read. It's null for a read of an unwritten key. */
  readonly value: unknown;
  /**
   * `open` means that it hasn't returned. An open or unknown write may take effect any time after its call, or never.
   */
  readonly outcome: Outcome | "open";
  readonly call: EventId;
  readonly ended: EventId | null;
}

/** The number of operations to keep. Dropping older ones can't cause a false violation. */
const REMEMBERED = 120;

/** Returns the accesses after an event. It returns the same list unless the event is a call or a return. */
export function observed(accesses: readonly Access[], event: TraceEvent): readonly Access[] {
  if (event.node === null) return accesses;
  if (event.type === "call") {
    const { f, key = "", value = null } = event.data.operation;
    const access: Access = {
      client: event.node,
      writes: f === "write",
      key,
      value: f === "write" ? value : null,
      outcome: "open",
      call: event.id,
      ended: null,
    };
    return [...accesses, access].slice(-REMEMBERED);
  }
  if (event.type === "return") {
    const { call, outcome, value = null } = event.data;
    return accesses.map((access) =>
      access.call === call
        ? { ...access, outcome, ended: event.id, value: access.writes ? access.value : value }
        : access,
    );
  }
  return accesses;
}

export type Question = "causal" | "sequential";

/** Stand-ins for a read's source: the initial value, and a write that can't be identified. */
const INITIAL = -1;
const FORGOTTEN = -2;

/** Returns a string that identifies a key and value. */
function slotOf({ key, value }: Access): string {
  return `${key} ${JSON.stringify(value)}`;
}

/** Explains why a read can't be traced to one remembered write, as a clause. Returns null if it can. */
export function untraceable(read: Access, accesses: readonly Access[]): string | null {
  const slot = slotOf(read);
  const sources = accesses.filter(
    (access) => access.writes && access.outcome !== "fail" && slotOf(access) === slot,
  );
  if (read.value === null || sources.length === 1) return null;
  const why =
    sources.length === 0 ? `more than ${REMEMBERED} operations earlier` : "more than once";
  return `${read.client} read a value of ${read.key} that was written ${why}`;
}

/** Returns whether the accesses violate the consistency model. */
export function contradicts(question: Question, accesses: readonly Access[]): boolean {
  const list = accesses.filter(
    ({ writes, outcome }) => outcome === "ok" || (writes && outcome !== "fail"),
  );
  const n = list.length;
  const writers = new Map<string, number>();
  list.forEach((access, i) => {
    if (access.writes) writers.set(slotOf(access), writers.has(slotOf(access)) ? FORGOTTEN : i);
  });
  const source = list.map((access) =>
    access.writes
      ? INITIAL
      : (writers.get(slotOf(access)) ?? (access.value === null ? INITIAL : FORGOTTEN)),
  );

  // Each client's operations form a chain. A write with an unknown outcome branches off into a chain of its own.
  const chainOf = new Map<NodeId, number>();
  const chains: number[][] = [];
  const chain: number[] = [];
  const step: number[] = [];
  const before: number[][] = [];
  const writesOf = new Map<string, Map<number, number[]>>();
  list.forEach(({ client, outcome, writes, key }, i) => {
    let mine = chainOf.get(client);
    if (mine === undefined) chainOf.set(client, (mine = chains.push([]) - 1));
    const last = chains[mine]!.at(-1);
    before.push(last === undefined ? [] : [last]);
    if (outcome !== "ok") mine = chains.push([]) - 1;
    chain.push(mine);
    step.push(chains[mine]!.push(i) - 1);
    if (source[i]! >= 0) before[i]!.push(source[i]!);
    if (!writes) return;
    let ofKey = writesOf.get(key);
    if (!ofKey) writesOf.set(key, (ofKey = new Map<number, number[]>()));
    const known = ofKey.get(mine);
    if (known) known.push(i);
    else ofKey.set(mine, [i]);
  });

  const width = chains.length;
  /** For each access, how many operations of each chain precede it. */
  const clocks = new Int16Array(n * width);
  const precedes = (a: number, b: number) => clocks[b * width + chain[a]!]! > step[a]!;
  /** Computes the transitive closure. Returns false if there is a cycle. */
  const settle = (): boolean => {
    for (let changed = true; changed;) {
      changed = false;
      for (let i = 0; i < n; i++) {
        const base = i * width;
        for (const from of before[i]!) {
          for (let c = 0; c < width; c++) {
            const reach = clocks[from * width + c]!;
            if (reach > clocks[base + c]!) {
              clocks[base + c] = reach;
              changed = true;
            }
          }
          if (!precedes(from, i)) {
            clocks[base + chain[from]!] = step[from]! + 1;
            changed = true;
          }
        }
        if (precedes(i, i)) return false;
      }
    }
    return true;
  };
  /** Returns the last write in a chain that precedes access `i`, if any. */
  const lastBefore = (writes: readonly number[], i: number): number | undefined =>
    writes.findLast((write) => precedes(write, i));

  if (!settle()) return true;
  for (;;) {
    let more = false;
    const follows = (a: number, b: number): void => {
      if (precedes(a, b)) return;
      before[b]!.push(a);
      more = true;
    };
    for (let i = 0; i < n; i++) {
      const from = source[i]!;
      if (list[i]!.writes || from === FORGOTTEN) continue;
      for (const writes of writesOf.get(list[i]!.key)?.values() ?? []) {
        const newer = lastBefore(writes, i);
        if (newer !== undefined && newer !== from) {
          if (from === INITIAL || precedes(from, newer)) return true;
          if (question === "sequential") follows(newer, from);
        }
        if (question === "causal") continue;
        const next =
          from === INITIAL
            ? writes[0]
            : writes.find((write) => write !== from && precedes(from, write));
        if (next !== undefined) follows(i, next);
      }
    }
    if (!more) return false;
    if (!settle()) return true;
  }
}

/** Shrinks a violating history. It removes all operations on a value together, and then individual reads. */
export function proofOf(question: Question, accesses: readonly Access[]): readonly Access[] {
  let kept = accesses.filter(({ writes, outcome }) => writes || outcome === "ok");
  const without = (drop: (access: Access) => boolean) => {
    const rest = kept.filter((access) => !drop(access));
    if (rest.length < kept.length && contradicts(question, rest)) kept = rest;
  };
  const slots = [...new Set(kept.filter(({ value }) => value !== null).map(slotOf))];
  // Try large groups first, because most of a long history is irrelevant.
  for (let size = Math.ceil(slots.length / 2); size >= 1; size = Math.floor(size / 2))
    for (let i = 0; i < slots.length; i += size) {
      const group = new Set(slots.slice(i, i + size));
      without((access) => group.has(slotOf(access)));
    }
  for (const access of kept) if (!access.writes) without((other) => other === access);
  return kept;
}

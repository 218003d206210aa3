import { INITIAL, type Accesses } from "../causal/accesses.ts";
import { withSources } from "../causal/causal-order.ts";
import type { Pattern, Sources } from "../causal/pattern.ts";

/**
 * Checks monotonic reads (Terry et al. 1994; Viotti & Vukolić 2016, §3.2): for each process, all writes and that
 * process's reads can be ordered so that its reads stay in program order and each read returns the last write before
 * it.
 *
 * Writes are unordered, so keys are independent. The only violation is reading a value again after seeing it replaced.
 */
export function monotonicReads({ list }: Accesses, sources: Sources): Pattern | null {
  interface Seen {
    /** Maps each write that this process has seen to the index of the latest read that saw it. */
    readonly last: Map<number, number>;
    now: number;
  }
  const seen = new Map<string, Seen>();
  for (let index = 0; index < list.length; index++) {
    const { writes, process, key } = list[index]!;
    const source = sources[index]!;
    if (writes || source < INITIAL) continue;
    const slot = `${process} ${key}`;
    const before = seen.get(slot);
    if (!before) {
      // Treat the initial value as already seen, even if the process never read it, so that going back to it is a
      // violation.
      const last = new Map([[INITIAL, -1]]).set(source, index);
      seen.set(slot, { last, now: source });
      continue;
    }
    if (source !== before.now && before.last.has(source)) {
      const first = before.last.get(source)!;
      const between = before.last.get(before.now)!;
      const reads = [...(first < 0 || source === INITIAL ? [] : [first]), between, index];
      const accesses = withSources(list, sources, reads);
      return { name: "monotonic-reads", accesses, read: index, newer: before.now };
    }
    before.last.set(source, index);
    before.now = source;
  }
  return null;
}

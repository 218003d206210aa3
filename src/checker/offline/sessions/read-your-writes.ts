import { INITIAL, type Accesses } from "../causal/accesses.ts";
import { withSources } from "../causal/causal-order.ts";
import type { Pattern, Sources } from "../causal/pattern.ts";

/**
 * Checks read your writes (Terry et al. 1994; Viotti & Vukolić 2016, §3.2): for each process, all writes and that
 * process's reads can be ordered so that each read follows the process's earlier writes and returns the last write
 * before it.
 *
 * Nothing else is ordered, not even two writes by one process (that is monotonic writes). Reading another process's
 * write is therefore always valid, because those writes and their reads can all go at the end. That leaves two
 * violations:
 * - A process reads the initial value after its own write.
 * - A process reads its write A after making write B, and reads B after making A, so each would have to be the later
 *   one.
 *
 * Otherwise, program order is valid once each write is moved before the process's first write to that key that is still
 * read afterward.
 */
export function readYourWrites({ list }: Accesses, sources: Sources): Pattern | null {
  /**
   * For each process and key, the indexes of the writes so far. `lastRead`, below, maps each write to its writer's last
   * read of it.
   */
  const written = new Map<string, number[]>();
  const slotOf = (index: number) => `${list[index]!.process} ${list[index]!.key}`;
  const lastRead = new Map<number, number>();
  list.forEach((access, index) => {
    const source = sources[index]!;
    if (!access.writes && source >= 0 && list[source]!.process === access.process)
      lastRead.set(source, index);
  });
  for (let index = 0; index < list.length; index++) {
    const access = list[index]!;
    if (access.writes) {
      if (access.open) continue;
      const before = written.get(slotOf(index));
      if (before) before.push(index);
      else written.set(slotOf(index), [index]);
      continue;
    }
    const own = written.get(slotOf(index)) ?? [];
    const source = sources[index]!;
    if (source === INITIAL && own.length > 0) {
      const newer = own.at(-1)!;
      return { name: "read-your-writes", accesses: [newer, index], read: index, newer };
    }
    if (lastRead.get(source) !== index) continue;
    // The process is reading its own write (`source`) for the last time, so its other writes so far must be ordered
    // before `source`. That's impossible if it also reads one of them after making `source`.
    const after = (write: number) => (lastRead.get(write) ?? -1) > source && !list[source]!.open;
    const newer = own.find((write) => write !== source && after(write));
    if (newer === undefined) continue;
    const parts = withSources(list, sources, [index, newer, lastRead.get(newer)!]);
    return { name: "read-your-writes", accesses: parts, read: index, newer };
  }
  return null;
}

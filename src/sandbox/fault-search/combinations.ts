/** Combines single faults into the sets that the search tries. */
import { componentNamed, sizeOf, type Design } from "../design/design.ts";
import { componentOf, type Fault } from "./faults.ts";

/** Some faults, in the order in which they begin. */
export interface Combination {
  readonly faults: readonly Fault[];
  /** Whether each fault waits until a failover has had time to finish, so that it can hit the new leader. */
  readonly staggered: boolean;
}

/** Three or more faults are drawn from this many of a component's faults, which bounds the number of combinations. */
const MAX_PER_COMPONENT = 16;

/**
 * Returns the combinations of `count` faults. Those within one component come first, because redundancy fails only when
 * several of its copies do. Three or more faults are combined only within one component.
 */
export function combinationsOf(
  design: Design,
  all: readonly Fault[],
  count: number,
): Combination[] {
  const rankOf = (fault: Fault): number =>
    all.filter((other) => componentOf(other) === componentOf(fault)).indexOf(fault);
  const singles = count > 2 ? all.filter((fault) => rankOf(fault) < MAX_PER_COMPONENT) : all;
  const extend = (indexes: readonly number[]): (readonly number[])[] =>
    indexes.length === count
      ? [indexes]
      : singles.flatMap((fault, i) =>
          count > 2 && indexes.some((other) => distance(design, singles[other]!, fault) > 0)
            ? []
            : extend([...indexes, i]),
        );
  return extend([])
    .map((indexes) => {
      const faults = indexes.map((i) => singles[i]!);
      const spread = distance(design, faults[0]!, faults.at(-1)!);
      return { indexes, faults, spread, sum: indexes.reduce((sum, i) => sum + i, 0) };
    })
    .sort((a, b) => a.spread - b.spread || a.sum - b.sum)
    .flatMap(({ indexes, faults }) => [
      // The order of simultaneous faults doesn't matter, so only one order is kept.
      ...(indexes.every((index, i) => index >= (indexes[i - 1] ?? 0))
        ? [{ faults, staggered: false }]
        : []),
      ...(count > 1 ? [{ faults, staggered: true }] : []),
    ])
    .filter((combination) => isPossible(design, combination));
}

/** Returns 0 for faults in the same component, 1 if a wire or a region connects their components, and otherwise 2. */
function distance(design: Design, first: Fault, second: Fault): number {
  const [a, b] = [componentOf(first), componentOf(second)];
  if (a === b) return 0;
  const leadsTo = (from: string, to: string): boolean =>
    design.wires.some((wire) => wire.from === from && wire.to === to) ||
    componentNamed(design, from)!.regions.includes(to);
  return leadsTo(a, b) || leadsTo(b, a) ? 1 : 2;
}

function isPossible(design: Design, { faults, staggered }: Combination): boolean {
  const count = (matches: (fault: Fault) => boolean): number => faults.filter(matches).length;
  // A partition replaces any earlier one, and healing it also heals every cut.
  const partitions = count(({ type }) => type === "isolate" || type === "region");
  if (partitions > 0 && partitions + count(({ type }) => type === "cut") > 1) return false;
  return faults.every((fault) => {
    if (fault.type === "slow") return count((other) => other === fault) === 1;
    if (!("cue" in fault)) return true;
    const { component, role } = fault.target;
    const hits = (other: Fault): boolean => "cue" in other && other.target.component === component;
    const leaders = count((other) => hits(other) && "cue" in other && other.target.role === role);
    return (
      count(hits) <= sizeOf(componentNamed(design, component)!) &&
      (role !== "leader" || staggered || leaders === 1)
    );
  });
}

/** Assigns each component a column and a rank within it, so that wires point from one column to a later one. */
import type { Component, Design } from "../../../sandbox/design/design.ts";
import type { Kind } from "../../../sandbox/design/kinds.ts";

/** Only the order of these numbers matters, so a new column can go between two others without renumbering them. */
export interface Seat {
  readonly column: number;
  readonly rank: number;
}

export type Seats = ReadonlyMap<string, Seat>;

/** How far from the users each kind usually is. This seats a component that has no wires yet. */
const TIERS: Readonly<Record<Kind, number>> = {
  users: 0,
  cdn: 1,
  gateway: 2,
  balancer: 3,
  service: 4,
  registry: 5,
  cache: 5,
  queue: 5,
  log: 5,
  external: 5,
  sql: 5,
  quorum: 5,
  raft: 5,
  region: 5,
  worker: 6,
};

/**
 * Seats every component, by name. A component keeps its seat from `before` unless one of its callers has moved into
 * or past its column. Removed components keep their seats too, because Undo can bring them back.
 */
export function seatsFor(design: Design, before: Seats): Seats {
  const seats = new Map(before);
  const { components, wires } = design;
  const seatsOf = (names: readonly string[]) => names.flatMap((name) => seats.get(name) ?? []);
  const isWired = ({ name }: Component) => wires.some(({ from, to }) => [from, to].includes(name));
  const ordered = callersFirst(design);
  for (const one of [...ordered.filter(isWired), ...ordered.filter((other) => !isWired(other))]) {
    const callers = seatsOf(wires.filter(({ to }) => to === one.name).map(({ from }) => from));
    const known = seats.get(one.name);
    let after = Math.max(...callers.map(({ column }) => column));
    if (known && known.column > after) continue;
    const others = components.flatMap(({ name, kind }) => {
      const seat = name === one.name ? undefined : seats.get(name);
      return seat ? { ...seat, tier: TIERS[kind] } : [];
    });
    const tier = TIERS[one.kind];
    const isGuess = !known && (before.size > 0 || !isWired(one));
    if (isGuess && callers.length === 0) {
      const peer = Math.min(...others.filter((o) => o.tier === tier).map(({ column }) => column));
      const earlier = others.filter((o) => (peer < Infinity ? o.column < peer : o.tier < tier));
      after = Math.max(...earlier.map(({ column }) => column));
    }
    const next = Math.min(...others.map(({ column }) => column).filter((column) => column > after));
    const neighbors = others.filter(({ column }) => column === next);
    const joins = neighbors.length > 0 && !(isGuess && neighbors.every((o) => o.tier > tier));
    const last = Math.max(0, ...others.map(({ rank }) => rank));
    // In a new design, a component starts level with its callers, which keeps wires from crossing.
    const rank =
      before.size === 0 && callers.length > 0
        ? callers.reduce((sum, seat) => sum + seat.rank, 0) / callers.length + seats.size / 1_000
        : last + 1;
    seats.set(one.name, { column: joins ? next : between(after, next), rank: known?.rank ?? rank });
  }
  return seats;
}

function between(low: number, high: number): number {
  if (low === -Infinity) return high === Infinity ? 0 : high - 1;
  return high === Infinity ? low + 1 : (low + high) / 2;
}

/** Returns the components with each one after all of its callers. A design has no cycles. */
function callersFirst({ components, wires }: Design): Component[] {
  const byName = new Map(components.map((one) => [one.name, one]));
  const ordered = new Set<Component>();
  const visit = (one: Component): void => {
    if (ordered.has(one)) return;
    for (const { from, to } of wires) if (to === one.name) visit(byName.get(from)!);
    ordered.add(one);
  };
  for (const one of components) visit(one);
  return [...ordered];
}

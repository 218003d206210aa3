/**
 * The invariants of replicated objects. The trace records each update with its dependencies. A replica's values must
 * follow from the set of updates that it has applied, whatever their order (Burckhardt et al. 2014).
 */
import {
  covers,
  defineChecks,
  orSetElements,
  formatVector,
  violated,
  type PNCounterOperation,
  type EventId,
  type NodeId,
  type NodeState,
  type ORSet,
  type SetOperation,
  type StepView,
  type VersionVector,
  type Violation,
  type World,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import { nameOf, type Update } from "./messages.ts";
import type { ObjectType } from "./objects.ts";
import { changedReplica, contextOrDisk, replicasOf, schemaOf, valuesHeld } from "./selectors.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

/** Returns the updates that every replica has applied. */
function seenByAll(world: World): VersionVector {
  const [first = {}, ...rest] = replicasOf(world).map((node) => contextOrDisk(node).seen ?? {});
  return Object.fromEntries(
    Object.entries(first).map(([origin, count]) => [
      origin,
      Math.min(count, ...rest.map((seen) => seen[origin] ?? 0)),
    ]),
  );
}

function isIn(seen: VersionVector, { origin, number }: Pick<Update, "origin" | "number">): boolean {
  return (seen[origin] ?? 0) >= number;
}

/** An update, with the event that logged it. */
interface LoggedUpdate extends Update {
  readonly event: EventId;
}

const typeIn = (world: World, { key }: Update): ObjectType | undefined =>
  schemaOf(replicasOf(world)[0]!)[key];

/** Runs a check on a replica whenever its state changes. */
const onChange =
  <M>(check: (state: M, node: NodeState, world: World, event: EventId) => M | Violation) =>
  (state: M, step: StepView, world: World): M | Violation => {
    const node = changedReplica(step);
    return node === null ? state : check(state, node, world, step.events.at(-1)?.id ?? 0);
  };

// ── Strong convergence ────────────────────────────────────────────────────────────────────────────────────────

interface Shown {
  readonly by: NodeId;
  readonly seen: VersionVector;
  readonly values: Readonly<Record<string, string>>;
  readonly event: EventId;
}

/** For each set of updates, the values at the first replica that applied exactly that set. */
type ValuesByUpdates = ReadonlyMap<string, Shown>;

function keyOf(seen: VersionVector): string {
  return JSON.stringify(Object.entries(seen).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

/** Replicas that have applied the same updates have the same values, regardless of time and order. */
export const strongConvergence = defineInvariant<ValuesByUpdates>({
  ...invariantInfo.strongConvergence,
  start: () => new Map(),
  step: onChange((shown, node, world, event) => {
    const seen = contextOrDisk(node).seen ?? {};
    const key = keyOf(seen);
    const now: Shown = { by: node.spec.id, seen, values: valuesHeld(node), event };
    const first = shown.get(key);
    if (first) {
      const object = Object.keys(now.values).find(
        (name) => now.values[name] !== first.values[name],
      );
      return object === undefined ? shown : difference(first, now, object);
    }
    const all = seenByAll(world);
    // Forget the sets that every replica has moved past.
    const left = [...shown].filter(
      ([entryKey, entry]) => entryKey === keyOf(all) || !covers(all, entry.seen),
    );
    return new Map(left).set(key, now);
  }),
});

function difference(first: Shown, now: Shown, object: string): Violation {
  const [was, is] = [first.values[object] ?? "", now.values[object] ?? ""];
  return violated({
    ...verdicts.diverged(
      first.by === now.by,
      now.by,
      object,
      was,
      is,
      first.by,
      describeSeen(now.seen),
    ),
    nodes: [...new Set([first.by, now.by])],
    events: inOrder(first.event, now.event),
  });
}

// ── Add wins ──────────────────────────────────────────────────────────────────────────────────────────────────

const operationOf = ({ operation }: Update): SetOperation => operation as SetOperation;

function hasSameTarget(update: Update, of: Update): boolean {
  return update.key === of.key && operationOf(update).element === operationOf(of).element;
}

/** Returns whether `update` observed `add` and replaces it, as a remove or another add of the same element. */
function supersedes(update: Update, add: Update): boolean {
  return hasSameTarget(update, add) && update !== add && isIn(update.saw, add);
}

/** Drops the adds that are superseded at every replica, and the removes that no longer matter. */
function pruneUpdates(made: readonly LoggedUpdate[], all: VersionVector): readonly LoggedUpdate[] {
  const settled = made.filter((update) => isIn(all, update));
  const adds = made.filter(
    (update) =>
      operationOf(update).f === "add" && !settled.some((other) => supersedes(other, update)),
  );
  const removes = made.filter(
    (update) =>
      operationOf(update).f === "remove" &&
      (!isIn(all, update) || adds.some((add) => supersedes(update, add))),
  );
  return [...adds, ...removes];
}

/** An element is in the set if and only if it has an add that no remove observed. */
export const addWins = defineInvariant<readonly LoggedUpdate[]>({
  ...invariantInfo.addWins,
  start: () => [],
  on: {
    log: {
      updated: (made, update, { id }, world) =>
        typeIn(world, update) === "or-set"
          ? [...pruneUpdates(made, seenByAll(world)), { ...update, event: id }]
          : made,
    },
  },
  step: onChange((made, node) => checkSetMembership(node, made) ?? made),
});

function checkSetMembership(node: NodeState, made: readonly LoggedUpdate[]): Violation | null {
  const { id } = node.spec;
  const { seen = {}, payloads = {} } = contextOrDisk(node);
  const known = made.filter((update) => isIn(seen, update));
  const removes = known.filter((update) => operationOf(update).f === "remove");
  const checked = new Map<
    string,
    { readonly update: LoggedUpdate; readonly add: LoggedUpdate | undefined }
  >();
  for (const update of known) {
    const { key } = update;
    const { element, f } = operationOf(update);
    const name = JSON.stringify([key, element]);
    const unseen = f === "add" && !removes.some((remove) => supersedes(remove, update));
    checked.set(name, { update, add: unseen ? update : checked.get(name)?.add });
  }
  for (const { update, add } of checked.values()) {
    const { key } = update;
    const { element } = operationOf(update);
    const isShown = orSetElements((payloads[key] ?? []) as ORSet).includes(element);
    if (isShown === (add !== undefined)) continue;
    return violated({
      ...(add
        ? verdicts.addLost(add, element, key, id, nameOf(add))
        : verdicts.removeLost(key, element, id)),
      nodes: [...new Set([id, update.origin])],
      events: inOrder(
        ...known.filter((entry) => hasSameTarget(entry, update)).map(({ event }) => event),
      ),
    });
  }
  return null;
}

// ── Counting ──────────────────────────────────────────────────────────────────────────────────────────────────

interface Counted {
  /** The sum of the updates that every replica has applied, by object. */
  readonly settled: ReadonlyMap<string, number>;
  /** The updates that some replica hasn't applied. */
  readonly made: readonly LoggedUpdate[];
}

function amountOf({ operation }: Update): number {
  const { amount, way } = operation as Partial<PNCounterOperation> & { readonly amount: number };
  return way === "down" ? -amount : amount;
}

const isCounter = (type: ObjectType | undefined) => type === "g-counter" || type === "pn-counter";

function count({ settled, made }: Counted, update: LoggedUpdate, world: World): Counted {
  const all = seenByAll(world);
  const sums = new Map(settled);
  for (const other of made)
    if (isIn(all, other)) sums.set(other.key, (sums.get(other.key) ?? 0) + amountOf(other));
  return { settled: sums, made: [...made.filter((entry) => !isIn(all, entry)), update] };
}

/** A counter shows the sum of the updates that its replica has seen. */
export const countedOnce = defineInvariant<Counted>({
  ...invariantInfo.countedOnce,
  start: () => ({ settled: new Map(), made: [] }),
  on: {
    log: {
      updated: (counted, update, { id }, world) =>
        isCounter(typeIn(world, update))
          ? count(counted, { ...update, event: id }, world)
          : counted,
    },
  },
  step: onChange((counted, node) => miscounted(node, counted) ?? counted),
});

function miscounted(node: NodeState, { settled, made }: Counted): Violation | null {
  const { id } = node.spec;
  const seen = contextOrDisk(node).seen ?? {};
  const schema = schemaOf(node);
  for (const [key, value] of Object.entries(valuesHeld(node))) {
    if (!isCounter(schema[key])) continue;
    const counted = made.filter((update) => update.key === key && isIn(seen, update));
    const sum = counted.reduce((all, update) => all + amountOf(update), settled.get(key) ?? 0);
    if (value === String(sum)) continue;
    return violated({
      ...verdicts.miscounted(id, key, value, sum, describeSeen(seen)),
      nodes: [id],
      events: inOrder(...counted.map(({ event }) => event)),
    });
  }
  return null;
}

// ── Never below zero ──────────────────────────────────────────────────────────────────────────────────────────

/**
 * A PN-counter never falls below zero. No CRDT guarantees this, because it requires coordination (Bailis et al. 2014).
 */
export const neverBelowZero = defineInvariant<null>({
  ...invariantInfo.neverBelowZero,
  guaranteed: () => false,
  start: () => null,
  step: onChange((_, node, __, event) => {
    const { id } = node.spec;
    const schema = schemaOf(node);
    for (const [key, value] of Object.entries(valuesHeld(node)))
      if (schema[key] === "pn-counter" && Number(value) < 0)
        return violated({ ...verdicts.belowZero(id, key, value), nodes: [id], events: [event] });
    return null;
  }),
});

// ── Causal delivery ───────────────────────────────────────────────────────────────────────────────────────────

/** A replica that has applied an update has also applied all of its dependencies. */
export const causalDelivery = defineInvariant<readonly LoggedUpdate[]>({
  ...invariantInfo.causalDelivery,
  start: () => [],
  on: {
    log: {
      updated(made, update, { id }, world) {
        const all = seenByAll(world);
        return [...made.filter((entry) => !isIn(all, entry)), { ...update, event: id }];
      },
    },
  },
  step: onChange((made, node) => {
    const { id } = node.spec;
    const seen = contextOrDisk(node).seen ?? {};
    const early = made.find((update) => isIn(seen, update) && !covers(seen, update.saw));
    if (!early) return made;
    return violated({
      ...verdicts.effectBeforeCause(
        id,
        early,
        nameOf(early),
        describeSeen(seen),
        describeSeen(early.saw),
      ),
      nodes: [id, early.origin],
      events: [early.event],
    });
  }),
});

function describeSeen(seen: VersionVector): string {
  return Object.keys(seen).length === 0 ? "none" : formatVector(seen, ", ");
}

function inOrder(...events: readonly EventId[]): readonly EventId[] {
  return [...new Set(events)].toSorted((a, b) => a - b);
}

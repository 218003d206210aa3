/** The properties of primary order broadcast (Junqueira et al. 2011), checked at each delivery. */
import {
  defineChecks,
  disksSurvive,
  withBoundedEntry,
  violated,
  type EventId,
  type NodeId,
} from "#sdk";
import { invariantInfo, results, type Change, type logEvents } from "./text.ts";
import { compare, follows } from "./history.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

/** The primary integrity check remembers this many epochs. */
const REMEMBERED = 64;

/** A transaction, with the node and the event that proposed or delivered it. */
type Seen = Change & { readonly node: NodeId; readonly event: EventId };

const evidence = (...seen: readonly Seen[]) => ({
  nodes: [...new Set(seen.map(({ node }) => node))],
  events: seen.map(({ event }) => event),
});

/** Checks local and global primary order: each epoch is delivered without gaps, and epochs only increase. */
const primaryOrder = defineInvariant<null>({
  ...invariantInfo.primaryOrder,
  assumes: [disksSurvive],
  start: () => null,
  on: {
    log: {
      delivered: (_, change, { node, id }) =>
        follows(change, change.previous)
          ? null
          : violated({ ...results.skipped(node, change), nodes: [node], events: [id] }),
    },
  },
});

/** The total order check remembers this many of the latest positions. */
const POSITIONS = 128;

interface Deliveries {
  /** The first delivery at each recent position, oldest first. */
  readonly firsts: ReadonlyMap<number, Seen>;
  readonly missed: string | null;
}

/** All servers deliver the same transaction at the same position. This also covers agreement. */
const totalOrder = defineInvariant<Deliveries>({
  ...invariantInfo.totalOrder,
  assumes: [disksSurvive],
  start: () => ({ firsts: new Map(), missed: null }),
  missed: ({ missed }) => missed,
  on: {
    log: {
      delivered(state, { position, ...change }, { node, id }) {
        const { firsts } = state;
        if (firsts.size === POSITIONS && position < firsts.keys().next().value!) {
          const missed = `${node} delivered position ${position} so late that the check had discarded it`;
          return { ...state, missed };
        }
        const [first, now] = [firsts.get(position), { ...change, node, event: id }];
        if (!first) return { ...state, firsts: withBoundedEntry(firsts, position, now, POSITIONS) };
        if (compare(first, now) === 0) return state;
        return violated({ ...results.differ(position, first, now), ...evidence(first, now) });
      },
    },
  },
});

interface Epochs {
  /** The first proposal of each recent epoch. */
  readonly openings: readonly Seen[];
  readonly latestDelivered: Seen | null;
}

/** Returns whether an epoch's first proposal was computed without a delivered transaction of an earlier epoch. */
const misses = (opening: Seen, delivered: Seen) =>
  delivered.epoch < opening.epoch && compare(delivered, opening.previous) > 0;

const missed = (opening: Seen, delivered: Seen) =>
  violated({ ...results.missed(opening, delivered), ...evidence(delivered, opening) });

const primaryIntegrity = defineInvariant<Epochs>({
  ...invariantInfo.primaryIntegrity,
  assumes: [disksSurvive],
  start: () => ({ openings: [], latestDelivered: null }),
  on: {
    log: {
      proposed(epochs, change, { node, id }) {
        if (change.counter > 1) return epochs;
        const [opening, { latestDelivered }] = [{ ...change, node, event: id }, epochs];
        if (latestDelivered && misses(opening, latestDelivered))
          return missed(opening, latestDelivered);
        return { latestDelivered, openings: [...epochs.openings.slice(1 - REMEMBERED), opening] };
      },
      delivered(epochs, change, { node, id }) {
        const [delivered, { openings, latestDelivered }] = [{ ...change, node, event: id }, epochs];
        const opening = openings.find((entry) => misses(entry, delivered));
        if (opening) return missed(opening, delivered);
        const isLatest = !latestDelivered || compare(delivered, latestDelivered) > 0;
        return isLatest ? { openings, latestDelivered: delivered } : epochs;
      },
    },
  },
});

export const monitors = [primaryOrder, totalOrder, primaryIntegrity];

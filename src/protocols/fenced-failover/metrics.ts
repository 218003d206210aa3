/** Counts acting primaries, time without a primary, fenced requests, and overwritten blocks. */
import {
  defineChecks,
  errorCount,
  metricValue,
  durationValue,
  SECOND,
  type Micros,
  type NodeId,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { actingPrimaries, SERVER } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

interface Primaries {
  readonly now: readonly NodeId[];
  /** When the last primary stopped, or null if there is a primary or there hasn't been one yet. */
  readonly vacantSince: Micros | null;
  readonly longest: Micros | null;
}

/** Tracks the acting primaries and the time without one. */
export const primaries = defineMetric<Primaries>({
  id: "crowns",
  start: () => ({ now: [], vacantSince: null, longest: null }),
  step(state, step, world) {
    let next = state;
    if (step.node?.spec.kind === SERVER) {
      const now = actingPrimaries(world).map(({ id }) => id);
      if (now.join() !== state.now.join()) next = { ...next, now };
    }
    if (next.now.length === 0 && state.now.length > 0) next = { ...next, vacantSince: world.time };
    else if (next.now.length > 0 && state.vacantSince !== null)
      next = { ...next, vacantSince: null, longest: world.time - state.vacantSince };
    // The page reads a metric again only when its state changes, and the time without a primary keeps growing.
    return next.vacantSince === null ? next : { ...next };
  },
  read: ({ now, vacantSince, longest }, { time }) => [
    metricValue("believers", "acting primaries", now.length, {
      kind: "current",
      tone: now.length === 1 ? "good" : "bad",
      ...(now.length > 1 ? { nodes: now } : {}),
    }),
    durationValue(
      "vacancy",
      "without a primary",
      vacantSince === null ? longest : time - vacantSince,
      {
        ...(vacantSince !== null && { kind: "current", tone: "bad" }),
      },
    ),
  ],
});

interface Rejections {
  readonly refused: number;
  readonly overwritten: number;
}

/** Counts rejected requests and overwritten blocks. */
export const rejections = defineMetric<Rejections>({
  id: "refusals",
  start: () => ({ refused: 0, overwritten: 0 }),
  on: {
    log: {
      refused: (state) => ({ ...state, refused: state.refused + 1 }),
      overwrote: (state) => ({ ...state, overwritten: state.overwritten + 1 }),
    },
  },
  read: ({ refused, overwritten }) => [
    metricValue("refused", "fenced requests", refused),
    errorCount("overwritten", "blocks overwritten", overwritten),
  ],
});

const RECENT = 4 * SECOND;

/** Counts the blocks that were just overwritten. A new primary can keep overwriting them after the old one is gone. */
export const recentOverwrites = defineMetric<readonly Micros[]>({
  id: "recent-overwrites",
  start: () => [],
  on: { log: { overwrote: (times, _, { time }) => [...times, time] } },
  step: (times, _, { time }) =>
    times.some((at) => time - at > RECENT) ? times.filter((at) => time - at <= RECENT) : times,
  read: (times) => [
    metricValue("overwriting", "blocks just overwritten", times.length, { kind: "current" }),
  ],
});

/** Counts the takeovers after the initial primary. */
export const failovers = defineMetric<number>({
  id: "failovers",
  start: () => 0,
  on: { log: { "took-over": (count, { epoch }) => (epoch > 1 ? count + 1 : count) } },
  read: (count) => [metricValue("failovers", "failovers", count)],
});

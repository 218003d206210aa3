/** How many believe to be primary, how long there was none, what fencing has kept out, and what was lost. */
import {
  defineChecks,
  errorCount,
  metricValue,
  durationValue,
  type Micros,
  type NodeId,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { believers, SERVER } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

interface Primaries {
  readonly now: readonly NodeId[];
  /** Since when nobody has believed it; null while somebody does, or did not yet. */
  readonly nobody: Micros | null;
  readonly longest: Micros | null;
}

/** Servers that believe to be primary, and the time without any. */
export const primaries = defineMetric<Primaries>({
  id: "crowns",
  start: () => ({ now: [], nobody: null, longest: null }),
  step(state, step, world) {
    let next = state;
    if (step.node?.spec.kind === SERVER) {
      const now = believers(world).map(({ id }) => id);
      if (now.join() !== state.now.join()) next = { ...next, now };
    }
    if (next.now.length === 0 && state.now.length > 0) next = { ...next, nobody: world.time };
    else if (next.now.length > 0 && state.nobody !== null)
      next = { ...next, nobody: null, longest: world.time - state.nobody };
    // The page reads a metric again only when its state changes, and the time without a primary keeps growing.
    return next.nobody === null ? next : { ...next };
  },
  read: ({ now, nobody, longest }, { time }) => [
    metricValue("believers", "believe to be primary", now.length, {
      kind: "current",
      tone: now.length === 1 ? "good" : "bad",
      ...(now.length > 1 ? { nodes: now } : {}),
    }),
    durationValue("vacancy", "without a primary", nobody === null ? longest : time - nobody, {
      ...(nobody !== null && { kind: "current", tone: "bad" }),
    }),
  ],
});

interface Rejections {
  readonly refused: number;
  readonly overwritten: number;
}

/** What the disk has refused, and what has been written over. */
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
    metricValue("refused", "refused by the disk", refused),
    errorCount("overwritten", "written over", overwritten),
  ],
});

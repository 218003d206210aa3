/** Records the order in which things happened to the menu. */
import { defineChecks, nodeSelectors, type Illustration, type NodeId } from "#sdk";
import type { Cache } from "./cache.ts";
import { dishOn } from "./cafeteria.ts";
import type { CachingMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";

export interface Step {
  readonly kind: "Query" | "Write" | "Delete" | "Set" | "Crash";
  readonly by: NodeId;
  readonly verdict?: "stale" | "refused" | "dirty";
  /** What the cache and the database hold after this step. */
  readonly copy?: string | null;
  readonly menu?: string;
}

interface Story {
  readonly steps: readonly Step[];
  /** The version of the database's row, once a write has changed it. */
  readonly version: number;
  /** The web server that sent the latest write or delete. */
  readonly writer: NodeId;
}

const STEPS = 4;
const caches = nodeSelectors<Cache>("cache");

const withWriter = (story: Story, _: unknown, { peer }: { readonly peer: NodeId }): Story =>
  peer === "cache" ? story : { ...story, writer: peer };

const add = (story: Story, step: Step): Story => ({
  ...story,
  steps: [...story.steps, step].slice(-STEPS),
});

export const story = defineChecks<typeof logEvents, CachingMessage>().defineMetric<Story>({
  id: "story",
  current: true,
  start: () => ({ steps: [], version: 0, writer: "" }),
  on: {
    deliver: {
      Update: withWriter,
      Put: withWriter,
      Delete: withWriter,
      Query: (before, _, { peer: by }) => add(before, { kind: "Query", by }),
      Set: (before, { version }, { peer: by }) =>
        add(before, {
          kind: "Set",
          by,
          ...(version !== null && version < before.version && { verdict: "stale" }),
        }),
    },
    log: {
      committed: (before, { version }) =>
        add({ ...before, version: version ?? 0 }, { kind: "Write", by: before.writer }),
      deleted: (before) => add(before, { kind: "Delete", by: before.writer }),
      // The cache refuses a value in the step that delivers it, so that value is the last entry.
      refused: (before) => ({
        ...before,
        steps: before.steps.with(-1, { ...before.steps.at(-1)!, verdict: "refused" }),
      }),
      "kept-back": (before) =>
        add(before, {
          kind: "Write",
          by: before.writer,
          verdict: "dirty",
        }),
    },
    crash: (before, { node }) => add(before, { kind: "Crash", by: node }),
  },
  step(before, _, world) {
    const last = before.steps.at(-1);
    const held = caches.getContext(caches.one(world))?.copy;
    const [copy, menu] = [held ? String(held.value) : null, dishOn(world.node("db").disk)];
    if (!last || (last.copy === copy && last.menu === menu)) return before;
    return { ...before, steps: before.steps.with(-1, { ...last, copy, menu }) };
  },
  read: () => [],
  figure: ({ steps }): Illustration<readonly Step[]> => ({
    type: "illustration",
    name: "caching/story",
    title: "Who has what after each step",
    facts: steps,
  }),
});

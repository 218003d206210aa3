/** Records the order in which things happened to the menu. */
import { defineChecks, type Illustration, type NodeId } from "#sdk";
import { dishOn } from "./cafeteria.ts";
import type { CachingMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";

export interface Step {
  readonly kind: "Query" | "Write" | "Delete" | "Set" | "Crash";
  readonly by: NodeId;
  readonly dish?: string;
  readonly verdict?: "stale" | "refused" | "cache only" | "on disk";
}

interface Story {
  readonly steps: readonly Step[];
  /** The version of the database's row, once a write has changed it. */
  readonly version: number;
  /** The web server that sent the latest write or delete. */
  readonly writer: NodeId;
}

const STEPS = 4;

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
      Query: (before, _, { peer: by }, world) =>
        add(before, { kind: "Query", by, dish: dishOn(world.node("db").disk) }),
      Set: (before, { value, version }, { peer: by }) =>
        add(before, {
          kind: "Set",
          by,
          dish: String(value),
          ...(version !== null && version < before.version && { verdict: "stale" }),
        }),
    },
    log: {
      committed: (before, { value, version }) =>
        add(
          { ...before, version: version ?? 0 },
          { kind: "Write", by: before.writer, dish: String(value), verdict: "on disk" },
        ),
      deleted: (before) => add(before, { kind: "Delete", by: before.writer }),
      // The cache refuses a value in the step that delivers it, so that value is the last entry.
      refused: (before) => ({
        ...before,
        steps: before.steps.with(-1, { ...before.steps.at(-1)!, verdict: "refused" }),
      }),
      "kept-back": (before, { value }) =>
        add(before, {
          kind: "Write",
          by: before.writer,
          dish: String(value),
          verdict: "cache only",
        }),
    },
    crash: (before, { node }) => add(before, { kind: "Crash", by: node }),
  },
  read: () => [],
  figure: ({ steps }): Illustration<readonly Step[]> => ({
    type: "illustration",
    name: "caching/story",
    title: "What happened, in order",
    facts: steps,
  }),
});

/** What delegation promises: no job is done twice, and no task ends in two ways. It does not promise a right result. */
import {
  defineChecks,
  disksSurvive,
  withBoundedEntry,
  violated,
  type NodeId,
  type ObservedEvent,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { isTerminal, type AgentMessage, type TaskState } from "./messages.ts";

const { defineInvariant } = defineChecks<typeof logEvents, AgentMessage>();

/** How many jobs are remembered, and how many tasks of each agent. */
const REMEMBERED = 64;

interface Jobs {
  readonly done: ReadonlyMap<number, ObservedEvent<"log">>;
  /** The highest job number that was discarded to bound memory. */
  readonly discarded: number;
  readonly missed: string | null;
}

export const doneOnce = defineInvariant<Jobs>({
  id: "done-once",
  title: "Each job is done at most once",
  eli5: "One order never becomes two cakes.",
  source: "A2A 1.0 §3.3.1",
  assumes: [disksSurvive],
  start: () => ({ done: new Map(), discarded: 0, missed: null }),
  missed: ({ missed }) => missed,
  on: {
    log: {
      worked(state, { job }, event) {
        const { done, discarded } = state;
        const first = done.get(job);
        if (!first && job <= discarded) {
          const missed = `${event.node} did job ${job} so late that the check had discarded it`;
          return { ...state, missed };
        }
        if (!first)
          return {
            ...state,
            done: withBoundedEntry(done, job, event, REMEMBERED),
            discarded:
              done.size < REMEMBERED ? discarded : Math.max(discarded, done.keys().next().value!),
          };
        const nodes = [...new Set([first.node, event.node])];
        return violated({
          eli5: "You have ordered one cake, and two were baked.",
          expert: `Job ${job} was done twice, by ${nodes.join(" and ")}.`,
          nodes,
          events: [first.id, event.id],
        });
      },
    },
  },
});

/** The first terminal state that one agent reported for each task. */
type Ends = ReadonlyMap<string, { readonly state: TaskState; readonly id: number }>;

/**
 * Checks what agents send, because the network may deliver an older state after the last one. An agent deletes its
 * finished tasks when it starts new ones, so only its own latest tasks matter, however many the other agents finish.
 */
export const oneFinalState = defineInvariant<ReadonlyMap<NodeId, Ends>>({
  id: "one-final-state",
  title: "A task has one final state",
  eli5: "An order is finished or called off, never both.",
  source: "A2A 1.0 §3.1.5",
  start: () => new Map(),
  on: {
    send: {
      TaskStatus(all, { taskId, state }, { node, peer, id }) {
        const ends: Ends = all.get(node) ?? new Map();
        const first = ends.get(taskId);
        if (!first)
          return isTerminal(state)
            ? new Map(all).set(node, withBoundedEntry(ends, taskId, { state, id }, REMEMBERED))
            : all;
        if (first.state === state) return all;
        return violated({
          eli5: `${node} tells you two different endings of one order.`,
          expert: `${node} has reported ${taskId} as ${first.state}, and then as ${state}.`,
          nodes: [node, peer],
          events: [first.id, id],
        });
      },
    },
  },
});

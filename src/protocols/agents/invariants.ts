/** Checks that no job is done twice and that no task ends in two states. Nothing guarantees that a result is correct. */
import {
  defineChecks,
  disksSurvive,
  withBoundedEntry,
  violated,
  type NodeId,
  type ObservedEvent,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import { isTerminal, type AgentMessage, type TaskState } from "./messages.ts";

const { defineInvariant } = defineChecks<typeof logEvents, AgentMessage>();

/** The number of jobs, and of tasks per agent, that the checks remember. */
const REMEMBERED = 64;

interface Jobs {
  readonly done: ReadonlyMap<number, ObservedEvent<"log">>;
  /** The highest job number that was discarded to bound memory. */
  readonly discarded: number;
  readonly missed: string | null;
}

export const doneOnce = defineInvariant<Jobs>({
  ...invariantInfo.doneOnce,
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
          ...verdicts.doneTwice(job, nodes),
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
  ...invariantInfo.oneFinalState,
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
          ...verdicts.twoEnds(node, taskId, first.state, state),
          nodes: [node, peer],
          events: [first.id, id],
        });
      },
    },
  },
});

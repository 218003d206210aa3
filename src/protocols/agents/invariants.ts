/** What delegation promises: no job is done twice, and no task ends in two ways. It does not promise a right result. */
import { defineChecks, disksSurvive, withBoundedEntry, violated, type ObservedEvent } from "#sdk";
import type { logEvents } from "./text.ts";
import { isTerminal, type AgentMessage, type TaskState } from "./messages.ts";

const { defineInvariant } = defineChecks<typeof logEvents, AgentMessage>();

/** How many jobs or tasks a judge looks back. */
const REMEMBERED = 64;

export const doneOnce = defineInvariant<ReadonlyMap<number, ObservedEvent<"log">>>({
  id: "done-once",
  title: "Each job is done at most once",
  eli5: "One order never becomes two cakes.",
  source: "A2A 1.0 §3.3.1",
  assumes: [disksSurvive],
  start: () => new Map(),
  on: {
    log: {
      worked(done, { job }, event) {
        const first = done.get(job);
        if (!first) return withBoundedEntry(done, job, event, REMEMBERED);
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

/** Judged by what agents send: the network may deliver an older state after the last one. */
export const oneFinalState = defineInvariant<ReadonlyMap<string, { state: TaskState; id: number }>>(
  {
    id: "one-final-state",
    title: "A task has one final state",
    eli5: "An order is finished or called off, never both.",
    source: "A2A 1.0 §3.1.5",
    start: () => new Map(),
    on: {
      send: {
        TaskStatus(ends, { taskId, state }, { node, peer, id }) {
          const key = `${node} ${taskId}`;
          const first = ends.get(key);
          if (!first)
            return isTerminal(state)
              ? withBoundedEntry(ends, key, { state, id }, REMEMBERED)
              : ends;
          if (first.state === state) return ends;
          return violated({
            eli5: `${node} tells you two different endings of one order.`,
            expert: `${node} has reported ${taskId} as ${first.state}, and then as ${state}.`,
            nodes: [node, peer],
            events: [first.id, id],
          });
        },
      },
    },
  },
);

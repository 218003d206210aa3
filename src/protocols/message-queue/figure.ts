/** Which worker each job was given to, for how long it was hidden from the others, and when it was done. */
import { defineChecks, SECOND, type Micros, type NodeId } from "#sdk";
import type { logEvents } from "./text.ts";

/** The lines get longer by so much at a time. */
const STEP = 5 * SECOND;

/** The broker hides a job from all others while this worker may have it. */
interface Lease {
  readonly job: string;
  readonly worker: NodeId;
  readonly from: Micros;
  /** Null: it is still hidden. */
  readonly to: Micros | null;
}

interface Leases {
  readonly turns: readonly Lease[];
  readonly done: readonly { readonly worker: NodeId; readonly at: Micros }[];
}

function end(state: Leases, jobs: readonly string[], to: Micros): Leases {
  const leases = state.turns.map((lease) =>
    lease.to === null && jobs.includes(lease.job) ? { ...lease, to } : lease,
  );
  return { ...state, turns: leases };
}

export const jobs = defineChecks<typeof logEvents>().defineMetric<Leases>({
  id: "jobs",
  start: () => ({ turns: [], done: [] }),
  on: {
    log: {
      "handed-out": (state, { jobs: handed, worker, noAck }, { time: from }) =>
        noAck
          ? state
          : {
              ...state,
              turns: [
                ...state.turns,
                ...handed.split(", ").map((job) => ({ job, worker, from, to: null })),
              ],
            },
      "visible-again": (state, { jobs: back }, { time }) => end(state, back.split(", "), time),
      deleted: (state, { job }, { time }) => end(state, [job], time),
      done: (state, _, { node: worker, time: at }) => ({
        ...state,
        done: [...state.done, { worker, at }],
      }),
    },
  },
  read: () => [],
  figure({ turns, done }, { time }) {
    const [first] = turns;
    if (!first) return null;
    const workers = [...new Set(turns.map(({ worker }) => worker))].toSorted();
    return {
      type: "times",
      title: "Which worker has which job (✓: done)",
      from: first.from,
      to: first.from + STEP * Math.max(1, Math.ceil((time - first.from) / STEP)),
      lines: workers.map((label) => ({
        label,
        spans: turns
          .filter(({ worker }) => worker === label)
          .map(({ job, from, to }) => ({
            from,
            to,
            text: job.slice(job.lastIndexOf(".") + 1),
            tone: "follower",
          })),
        marks: done
          .filter(({ worker }) => worker === label)
          .map(({ at }) => ({ at, text: "✓", tone: "leader" })),
      })),
    };
  },
});

/** A timeline of which worker had each job and when it finished. */
import { defineChecks, SECOND, type Micros, type NodeId } from "#sdk";
import { jobName } from "./job-name.ts";
import type { logEvents } from "./text.ts";

/** The time axis grows in steps of this size. */
const STEP = 5 * SECOND;

/** The period during which the broker reserves a job for one worker. */
interface Lease {
  readonly job: string;
  readonly worker: NodeId;
  readonly from: Micros;
  /** Null while the job is still in flight. */
  readonly to: Micros | null;
}

interface Leases {
  readonly held: readonly Lease[];
  readonly done: readonly { readonly worker: NodeId; readonly at: Micros }[];
}

function end(state: Leases, jobs: readonly string[], to: Micros): Leases {
  const leases = state.held.map((lease) =>
    lease.to === null && jobs.includes(lease.job) ? { ...lease, to } : lease,
  );
  return { ...state, held: leases };
}

export const jobs = defineChecks<typeof logEvents>().defineMetric<Leases>({
  id: "jobs",
  start: () => ({ held: [], done: [] }),
  on: {
    log: {
      "handed-out": (state, { jobs: delivered, worker, noAck }, { time: from }) =>
        noAck
          ? state
          : {
              ...state,
              held: [
                ...state.held,
                ...delivered.split(", ").map((job) => ({ job, worker, from, to: null })),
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
  figure({ held, done }, { time }) {
    const [first] = held;
    if (!first) return null;
    const workers = [...new Set(held.map(({ worker }) => worker))].toSorted();
    return {
      type: "times",
      title: "Which worker has which job (✓ = email sent)",
      from: first.from,
      to: first.from + STEP * Math.max(1, Math.ceil((time - first.from) / STEP)),
      lines: workers.map((id) => ({
        // A display name such as “Worker 1” is too wide for this label.
        label: `#${id.slice(1)}`,
        spans: held
          .filter(({ worker }) => worker === id)
          .map(({ job, from, to }) => ({
            from,
            to,
            text: jobName(job),
            tone: "follower",
          })),
        marks: done
          .filter(({ worker }) => worker === id)
          .map(({ at }) => ({ at, text: "✓", tone: "leader" })),
      })),
    };
  },
});

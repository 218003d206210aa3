/** Tracks when each doctor's transactions begin and end, so that a picture can show which ones overlap. */
import { nodeSelectors, type Micros, type NodeId, type World } from "#sdk";
import type { Doctor } from "./doctor.ts";

/** One transaction, from the doctor's first request to the database's last response. A retry is a new job. */
export interface Job {
  readonly by: NodeId;
  readonly number: number;
  readonly task: string;
  readonly from: Micros;
  /** The end is null while the job is running. */
  readonly to: Micros | null;
  readonly isAborted?: boolean;
  readonly anomaly?: string;
}

const clients = nodeSelectors<Doctor>("client");
const MAX_JOBS = 10;

/** Renames a doctor's latest sign-off, which found no one else on call. */
export function withStay(jobs: readonly Job[], by: NodeId): readonly Job[] {
  const latest = jobs.findLast((job) => job.by === by && job.task === "sign-off");
  return jobs.map((job) => (job === latest ? { ...job, task: "stay" } : job));
}

/** Ends the jobs that are no longer running, and adds the ones that just began. */
export function followJobs(before: readonly Job[], world: World): readonly Job[] {
  let jobs = before;
  for (const node of clients.all(world)) {
    const by = node.spec.id;
    const doctor = node.stateName === "busy" ? clients.getContext(node) : null;
    const open = jobs.find((job) => job.by === by && job.to === null);
    if (open?.number === doctor?.number) continue;
    const end = { to: world.time, isAborted: node.stateName === "waiting" };
    jobs = jobs.map((job) => (job === open ? { ...job, ...end } : job));
    if (doctor)
      jobs = jobs
        .concat({ by, number: doctor.number, task: doctor.task, from: world.time, to: null })
        .slice(-MAX_JOBS);
  }
  return jobs;
}

/** When the final challenge's jobs are due, in seconds. A run can't see its future, so a test compares this with the scripts. */
export const ROSTER = {
  /** How long a job takes without a retry. */
  duration: 0.6,
  ann: [
    {
      day: "Monday",
      jobs: [
        { task: "admit", at: 1 },
        { task: "sign-off", at: 2.6 },
      ],
    },
    {
      day: "Tuesday",
      jobs: [
        { task: "icu-admit", at: 1.7 },
        { task: "sign-off", at: 3 },
      ],
    },
    {
      day: "Wednesday",
      jobs: [
        { task: "admit", at: 1.7 },
        { task: "sign-off", at: 3.6 },
      ],
    },
  ],
  /** The times that Bob can choose from. */
  admissions: [1.3, 2],
  departures: [2.7, 3.2, 3.7, 4.2, 4.7],
};

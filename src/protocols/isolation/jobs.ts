/** Tracks when each doctor's transactions begin and end, so that a picture can show how each test turned out. */
import { nodeSelectors, SECOND, type Micros, type NodeId, type World } from "#sdk";
import type { Doctor } from "./doctor.ts";

/** One transaction, from the doctor's first request to the database's last response. A retry is a new job. */
export interface Job {
  readonly by: NodeId;
  readonly number: number;
  readonly from: Micros;
  /** The end is null while the job is running. */
  readonly to: Micros | null;
  readonly isAborted?: boolean;
  readonly anomaly?: string;
}

const clients = nodeSelectors<Doctor>("client");
const MAX_JOBS = 12;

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
        .concat({ by, number: doctor.number, from: world.time, to: null })
        .slice(-MAX_JOBS);
  }
  return jobs;
}

/** Ann's jobs in the final challenge, their times in seconds, and Bob's options. A test compares them with the scripts. */
export const TESTS = [
  { ann: "admit", at: 1, choices: [null, "admit", "count"] },
  { ann: "icu-admit", at: 2.8, choices: [null, "icu-admit", "icu-list"] },
  { ann: "icu-discharge", at: 4.6, choices: [null, "icu-list"] },
  { ann: "sign-off", at: 6.4, choices: [null, "sign-off"] },
];

export interface Test {
  readonly ann: string;
  readonly choices: readonly (string | null)[];
  /** What became of Bob's first attempt, or null if he hasn't made one. */
  readonly result: string | null;
  readonly isAnomaly: boolean;
}

function resultOf({ anomaly, to, isAborted }: Job): string {
  if (anomaly) return anomaly;
  if (to === null) return "running";
  return isAborted ? "safe retry" : "safe";
}

export function testsOf(jobs: readonly Job[]): readonly Test[] {
  return TESTS.map(({ ann, at, choices }) => {
    const job = jobs.find(
      ({ by, from }) => by === "bob" && from >= at * SECOND && from < (at + 1) * SECOND,
    );
    return { ann, choices, result: job ? resultOf(job) : null, isAnomaly: Boolean(job?.anomaly) };
  });
}

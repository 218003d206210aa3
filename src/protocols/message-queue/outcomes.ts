/** Tracks what happens to each job by watching every node, which no node can do. */
import type { EventId } from "#sdk";

/** One job, no matter how many copies of it exist. */
export interface JobOutcome {
  /** The event in which the broker accepted the job. */
  readonly accepted: EventId;
  /** The number of times that a worker finished it. */
  readonly done: number;
  /** Whether it was dead-lettered. */
  readonly dead: boolean;
}

/** The accepted jobs, by ID. This includes every open job and the most recent closed ones. */
export type Outcomes = ReadonlyMap<string, JobOutcome>;

/** Closed jobs are forgotten once there are more jobs than this. */
const REMEMBERED = 40;

/** Whether the job is neither done nor dead-lettered. */
export function isOpen({ done, dead }: JobOutcome): boolean {
  return done === 0 && !dead;
}

/** Returns the producer that a job came from: `p1.3` is the third job of p1. */
export const producerOf = (job: string): string => job.slice(0, job.lastIndexOf("."));

type JobData = Readonly<Record<"job", string>>;

function changed(outcomes: Outcomes, job: string, change: (outcome: JobOutcome) => JobOutcome) {
  const outcome = outcomes.get(job);
  return outcome ? new Map(outcomes).set(job, change(outcome)) : outcomes;
}

/** The reducers for the log events that change an outcome. */
export const after = {
  accepted(outcomes: Outcomes, { job }: JobData, { id }: { readonly id: EventId }): Outcomes {
    // A producer whose ack was lost sends the same job again.
    if (outcomes.has(job)) return outcomes;
    return pruned(new Map(outcomes).set(job, { accepted: id, done: 0, dead: false }));
  },
  done: (outcomes: Outcomes, { job }: JobData): Outcomes =>
    changed(outcomes, job, (outcome) => ({ ...outcome, done: outcome.done + 1 })),
  "dead-lettered": (outcomes: Outcomes, { job }: JobData): Outcomes =>
    changed(outcomes, job, (outcome) => ({ ...outcome, dead: true })),
};

function pruned(outcomes: Map<string, JobOutcome>): Outcomes {
  let surplus = outcomes.size - REMEMBERED;
  // A producer can resend its latest job for any length of time, so that one is never forgotten.
  const latest = new Map([...outcomes.keys()].map((job) => [producerOf(job), job]));
  for (const [job, outcome] of outcomes) {
    if (surplus <= 0) break;
    if (isOpen(outcome) || latest.get(producerOf(job)) === job) continue;
    outcomes.delete(job);
    surplus--;
  }
  return outcomes;
}

/** What became of each job, as an onlooker knows it who sees everybody at once: nobody among them does. */
import type { EventId } from "#sdk";

/** One job, whatever number of messages there are of it. */
export interface JobOutcome {
  /** The event by which the broker took it over. */
  readonly accepted: EventId;
  /** How often workers have done it. */
  readonly done: number;
  /** It was put aside. */
  readonly dead: boolean;
}

/** Jobs that the broker has accepted, by name: all that are open, and the latest of those that are not. */
export type Outcomes = ReadonlyMap<string, JobOutcome>;

/** Closed jobs are forgotten once there are more jobs than this. */
const REMEMBERED = 40;

/** Neither done nor put aside. */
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

/** The outcomes after each note that changes one. */
export const after = {
  accepted(outcomes: Outcomes, { job }: JobData, { id }: { readonly id: EventId }): Outcomes {
    // Sent again, because the answer was lost: the same job lies in the queue once more.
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

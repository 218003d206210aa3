/** The rules of the puzzle about order: each fan's address has to be fixed before that fan's ticket is sent. */

export const FANS = ["Ann", "Ben", "Cal"] as const;
/** The seconds until the show starts. */
export const DEADLINE = 4;

/** The jobs in the order of the queue. */
export const JOBS = FANS.flatMap((fan) => [
  { fan, task: "fix", duration: fan === "Ann" ? 3 : 1 },
  { fan, task: "send", duration: 1 },
]);

export type Outcome = "inside" | "wrong address" | "late";

/** Returns when each job runs, given its worker. A worker takes its jobs in the order of the queue. */
export function schedule(workers: readonly number[]) {
  const freeAt = [0, 0];
  return JOBS.map((job, i) => {
    const worker = workers[i]!;
    const start = freeAt[worker]!;
    freeAt[worker] = start + job.duration;
    return { ...job, worker, start, end: start + job.duration };
  });
}

/** Returns what happens to each fan. */
export function outcomesOf(workers: readonly number[]): Outcome[] {
  const jobs = schedule(workers);
  return FANS.map((name) => {
    const [fix, send] = jobs.filter(({ fan }) => fan === name);
    if (send!.start < fix!.end) return "wrong address";
    return send!.end > DEADLINE ? "late" : "inside";
  });
}

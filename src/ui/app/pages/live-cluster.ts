/** The run on the home page: the CAP lesson's store in AP mode, where one user writes and the other reads. */
import type { Run } from "../../store/run.ts";
import { healAll } from "../../store/scripts.ts";

const PLACES = [
  "Zoo",
  "Park",
  "Beach",
  "Pool",
  "Cafe",
  "Lake",
  "Gym",
  "Mall",
  "Farm",
  "Pier",
  "Rink",
];
/** The time between two writes, in simulated ms. It's longer than the clients' timeout, so requests never pile up. */
const ROUND = 3_600;
const ROUNDS = 400;
/** The run opens after this many rounds, so that both users already have some outcomes. */
const WARM_UP = 11;

/** The time at which the users run out of requests, in simulated µs. */
export const END = ROUNDS * ROUND * 1_000;
export const SPLIT = "partition n1 n2 c1 | n3 n4 n5 c2";

export const SCRIPT = [
  "scenario cap",
  "seed 1",
  "set mode AP",
  "set workload off",
  // Slow links make the messages easy to follow.
  "at 0s latency all 400ms",
  "at 0s latency c1-n1 200ms",
  "at 0s latency c2-n5 200ms",
  ...Array.from({ length: ROUNDS }, (_, i) => [
    `at ${i * ROUND + 100}ms client c1 write x ${PLACES[i % PLACES.length]}`,
    `at ${i * ROUND + 1_300}ms client c2 read x`,
  ]).flat(),
  `until ${(WARM_UP + 1) * ROUND - 800}ms`,
  "",
].join("\n");

/** Says in one sentence how the users' latest requests turned out. */
export function describeService(run: Run): string {
  const latest = new Set([...run.nodes.values()].map(({ outcomes }) => outcomes?.latest.service));
  if (latest.has("failed")) return "A request got no answer, so that user will try another server.";
  if (latest.has("degraded"))
    return "That read was stale, because the server missed the newest write.";
  return healAll(run) === null
    ? "One user saves a meeting place, and the other reads it."
    : "Something’s broken, but the latest requests succeeded.";
}

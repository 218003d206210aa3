import type { Delays } from "../../../../protocols/lease-lock/depot.ts";

/** These simulated µs come from 5-challenge.txt: when Alice sends her write, and how long Bob's grant travels. */
const [WRITE_SENT, GRANT_DELAY] = [2_560_000, 100_000];

/** Returns when the first lease ends, and when Alice's write and Bob's read leave. Until she releases the lock, it assumes that her lease will expire. */
export function raceOf({ granted, ended, lease }: Delays) {
  const end = ended ?? (granted ?? 0) + lease;
  return { end, departures: [WRITE_SENT, end + GRANT_DELAY] };
}

/** Works out what a freeze does to a primary that checks its lease before it writes. Times are in seconds. */

/** When A would check its lease and send its write without a freeze, and when B takes over and saves a photo. */
export const [CHECK, SEND, EXPIRY] = [1.5, 3, 5.5];

export interface Freeze {
  readonly checksAt: number;
  /** Null if the check shows that the lease would expire first. */
  readonly sendsAt: number | null;
  readonly outcome: "in time" | "stopped" | "overwrote";
}

export function freeze(start: number, length: number): Freeze {
  const delayed = (time: number) => (start < time ? time + length : time);
  const checksAt = delayed(CHECK);
  if (checksAt + SEND - CHECK > EXPIRY) return { checksAt, sendsAt: null, outcome: "stopped" };
  const sendsAt = delayed(SEND);
  return { checksAt, sendsAt, outcome: sendsAt > EXPIRY ? "overwrote" : "in time" };
}

/** The hybrid clock's rule for receiving a message, along with the reason for its result. */

export interface Stamp {
  readonly seconds: number;
  readonly count: number;
}

export const describeStamp = ({ seconds, count }: Stamp): string => `${seconds} s #${count}`;

/** Returns the hybrid clock's reading after a message arrives. */
export function receive(wall: number, memory: Stamp, message: Stamp): Stamp & { reason: string } {
  const seconds = Math.max(wall, memory.seconds, message.seconds);
  const latest = [memory, message].filter((one) => one.seconds === seconds);
  if (latest.length === 0)
    return { seconds, count: 0, reason: "The wall clock is latest, so the counter restarts." };
  const highest = Math.max(...latest.map(({ count }) => count));
  const source = latest[0] === memory ? "The memory" : "The message";
  const lead =
    latest.length > 1
      ? "It’s a tie, so use the higher counter"
      : `${source} ${wall === seconds ? "has the latest time too" : "is latest"}`;
  return { seconds, count: highest + 1, reason: `${lead}: #${highest} + 1.` };
}

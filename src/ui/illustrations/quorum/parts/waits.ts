/** Works out how long a request takes when the first replica coordinates it. */
import type { Trips } from "../../../../protocols/dynamo/pictures.ts";

export const inSeconds = (time: number): string => `${time / 1e6} s`;

/** Returns the wait for a quorum of this size, and the sum behind it. The coordinator's own copy costs nothing. */
export function waitFor({ client, replicas }: Trips, size: number) {
  const farthest = replicas.map(({ time }) => time).toSorted((a, b) => a - b)[size - 2] ?? 0;
  const total = inSeconds(client + farthest);
  return { total, sum: farthest ? `${client / 1e6} + ${farthest / 1e6} = ${total}` : total };
}

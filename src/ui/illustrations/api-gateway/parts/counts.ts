/** Chooses whose counts the limiter's panel shows. */
import type { Burst, Gate } from "../../../../protocols/api-gateway/theater.ts";

export const OWNERS = ["alice", "bot"];

/** Returns the client that the run is about, which is Bot unless only Alice's requests got in. */
export const busiestIn = (bursts: readonly Pick<Burst, "client">[]): string =>
  bursts.length === 0 || bursts.some(({ client }) => client === "bot") ? "bot" : "alice";

/** Returns both clients' counts at a lone gateway, or the busiest client's count at each of several gateways. */
export function countsShown(gates: readonly Gate[], bursts: readonly Pick<Burst, "client">[]) {
  return gates.length > 1
    ? gates.map((gate) => ({ gate, client: busiestIn(bursts), name: gate.id }))
    : OWNERS.map((client) => ({ gate: gates[0]!, client, name: client }));
}

const MINUTE = 60e6;

/** Returns how many of a client's requests got in during the first minute and during the second. */
export const countsByMinute = (
  bursts: readonly Pick<Burst, "client" | "first" | "count">[],
  client: string,
): number[] =>
  [0, 1].map((minute) =>
    bursts
      .filter((one) => one.client === client && Math.floor(one.first / MINUTE) === minute)
      .reduce((sum, { count }) => sum + count, 0),
  );

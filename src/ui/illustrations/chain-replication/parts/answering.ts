import type { Airport, Board } from "../../../../protocols/chain-replication/airport.ts";

/** Returns the servers that would answer a read at `time`: each one believes that it's the tail and has a lease. */
export const answeringAt = ({ boards, now }: Airport, time: number): readonly Board[] =>
  boards.filter(
    ({ role, isDown, lease }) =>
      !isDown &&
      (role === "tail" || role === "both ends") &&
      (!lease || lease.left > (time - now) * lease.rate),
  );

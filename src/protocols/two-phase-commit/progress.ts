/** The progress check of the commit protocols. Every participant has a veto, so a booking needs all of them. */
import {
  assuming,
  clientsServed,
  disksSurvive,
  groupFault,
  type LinkLimits,
  type Micros,
  type Monitor,
  type World,
} from "#sdk";
import { participantsOf, voteTimeoutOf } from "./selectors.ts";

/** The reasons for which a working system rejects a request. AC5 checks that no lock is held for too long. */
const VALID_REJECTION = /^(locked|sold out|nothing booked|unwilling)/;

/**
 * Creates the progress check. An abort that a timeout or a crash caused doesn't count as service.
 *
 * @param within - The time limit, in simulated µs.
 * @param terminationFault - Describes why the participants can't finish a transaction that the coordinator left to them.
 */
export function bookingsServed(
  within: Micros,
  terminationFault: (world: World, limits: LinkLimits) => string | null = () => null,
): Monitor {
  const monitor = clientsServed({
    within,
    served: ({ outcome, data }) =>
      outcome === "ok" || VALID_REJECTION.test(String(data?.["reason"])),
    blockedBy(world, client) {
      // A vote has to make a round trip before the timeout, even if the coordinator's clock is a little fast.
      const limits = { maxDelay: 0.45 * voteTimeoutOf(world) };
      const faults = participantsOf(world).map((id) =>
        groupFault(world, ["tm", id, client], limits),
      );
      return faults.find((fault) => fault !== null) ?? terminationFault(world, limits);
    },
  });
  return assuming(monitor, disksSurvive);
}

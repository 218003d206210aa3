/** Starts a booking whose timing is predictable, so that presets can inject faults during it. */
import { formatDuration, MILLISECOND, SECOND, type World } from "#sdk";
import { coordinatorIn, participantIn } from "../../protocols/two-phase-commit/selectors.ts";

/**
 * The time after a request, in ms, at which every participant is prepared. The vote requests arrive within 90 + 200
 * ms, and no vote arrives before 60 + 120 + 120 ms.
 */
export const PREPARED = 295;

/** How long to wait for open transactions to finish. */
const PAUSE = 3 * SECOND;

export interface Booking {
  /** Script lines that stop the traffic and send a request that every participant can accept. */
  readonly lines: readonly string[];
  /** Returns the script prefix for a time in ms after that request. */
  readonly at: (ms: number) => string;
}

/** Plans a booking. Returns null if a node is down or paused, or if the network is partitioned. */
export function bookingFrom(world: World): Booking | null {
  if (world.network.partition !== null || world.nodes.some(({ status }) => status !== "up"))
    return null;
  const { parameters } = world.settings;
  const idle = world.nodes.every(({ calls }) => calls.length === 0);
  const settled = world.nodes.every(
    (node) => coordinatorIn(node)?.transactions.every(({ ended }) => ended) ?? true,
  );
  const start =
    parameters["workload"] === "off" && idle && settled ? world.time : world.time + PAUSE;
  const at = (ms: number): string => `at ${formatDuration(start + ms * MILLISECOND)}`;
  return {
    lines: [
      ...(parameters["workload"] === "off" ? [] : ["set workload off"]),
      ...((parameters["unwilling"] ?? "nobody") === "nobody" ? [] : ["set unwilling nobody"]),
      `${at(0)} client c1 ${feasibleOperation(world)}`,
    ],
    at,
  };
}

/** The day that the lesson's text mentions. Presets always use it, so that a read finds it locked. */
const DAY = "mon";

/** How many bookings can still be in progress: one for each client. */
const IN_PROGRESS = 2;

/** Returns a request that no participant has to refuse: a booking, or a cancellation if the stock is low. */
function feasibleOperation({ nodes }: World): string {
  const left = nodes.flatMap((node) => participantIn(node)?.free[DAY] ?? []);
  return `${Math.min(...left) > IN_PROGRESS ? "book" : "cancel"} ${DAY}`;
}

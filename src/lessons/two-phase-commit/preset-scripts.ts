/** The moments of a booking that set-ups strike at. */
import { formatDuration, MILLISECOND, SECOND, type World } from "#sdk";
import { coordinatorIn, participantIn } from "../../protocols/two-phase-commit/selectors.ts";

/**
 * So many ms after a client asks, under the latencies of this lesson, every participant has been asked (by 90 + 200 ms) and
 * no last vote has arrived (not before 60 + 120 + 120 ms): if all say yes, all are prepared.
 */
export const PREPARED = 295;

/** Whatever is under way is over by then. */
const PAUSE = 3 * SECOND;

export interface Booking {
  /** Lines that let c1 ask for something that all can do, when nothing else is under way. */
  readonly lines: readonly string[];
  /** So many ms after c1 has asked, as scripts write it. */
  readonly at: (ms: number) => string;
}

/** A booking from now on; null while somebody is down, paused, or cut off. */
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

/** The day of which the texts speak: set-ups book no other, so that a participant that reads it finds it locked. */
const DAY = "mon";

/** As many may still be booked, or given back, by what is under way: one by each client. */
const UNDER_WAY = 2;

/** What no participant has to refuse: to book the day, or to cancel a booking when little is left. */
function feasibleOperation({ nodes }: World): string {
  const left = nodes.flatMap((node) => participantIn(node)?.free[DAY] ?? []);
  return `${Math.min(...left) > UNDER_WAY ? "book" : "cancel"} ${DAY}`;
}

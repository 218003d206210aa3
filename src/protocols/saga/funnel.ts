/** Counts how many trips get past each step, and how many bookings are refunded. */
import { defineChecks, nodeSelectors, numberOf, type Illustration, type NodeId } from "#sdk";
import { SERVICE } from "./messages.ts";
import type { logEvents } from "./text.ts";

export interface Funnel {
  readonly stops: readonly { id: NodeId; booked: number; refused: number; refunded: number }[];
  /** The chance that a service refuses a booking, in percent. */
  readonly failureRate: number;
  /** The fraction of the counted trips that a service refused. */
  readonly ruinedFraction: number;
}

interface Answer {
  readonly trip: string;
  readonly service: NodeId;
  readonly kind: "booked" | "refused" | "refunded";
}

interface Trips {
  readonly answers: readonly Answer[];
  /** The trips that have ended, including their refunds. Only these are counted, so that the numbers add up. */
  readonly ended: readonly string[];
}

/** The picture has room for this many steps, and it shows this many trips. */
const [MAX_STOPS, SAMPLE] = [5, 50];

const record =
  (kind: Answer["kind"]) =>
  (trips: Trips, { trip }: { readonly trip: string }, { node }: { readonly node: NodeId }): Trips =>
    trips.ended.length < SAMPLE
      ? { ...trips, answers: [...trips.answers, { trip, service: node, kind }] }
      : trips;

const end = (trips: Trips, { trip }: { readonly trip: string }): Trips =>
  trips.ended.length < SAMPLE ? { ...trips, ended: [...trips.ended, trip] } : trips;

export const funnel = defineChecks<typeof logEvents>().defineMetric<Trips>({
  id: "funnel",
  start: () => ({ answers: [], ended: [] }),
  on: {
    log: {
      booked: record("booked"),
      refused: record("refused"),
      cancelled: record("refunded"),
      completed: end,
      failed: end,
    },
  },
  read: () => [],
  figure({ answers, ended }, world): Illustration<Funnel> {
    const counted = answers.filter(({ trip }) => ended.includes(trip));
    const count = (id: NodeId, kind: Answer["kind"]): number =>
      counted.filter((one) => one.service === id && one.kind === kind).length;
    const stops = nodeSelectors(SERVICE)
      .names(world)
      .slice(0, MAX_STOPS)
      .map((id) => ({
        id,
        booked: count(id, "booked"),
        refused: count(id, "refused"),
        refunded: count(id, "refunded"),
      }));
    const ruined = stops.reduce((sum, { refused }) => sum + refused, 0);
    return {
      type: "illustration",
      name: "saga/funnel",
      title: "Where does each trip end?",
      facts: {
        failureRate: numberOf(world.settings.parameters["failures"]),
        ruinedFraction: ruined && ruined / ended.length,
        stops,
      },
    };
  },
});

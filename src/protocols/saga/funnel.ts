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

type Counts = Readonly<Record<"booked" | "refused" | "refunded", Readonly<Record<NodeId, number>>>>;

/** The picture has room for this many steps. */
const MAX_STOPS = 5;

const count =
  (answer: keyof Counts) =>
  (counts: Counts, _: unknown, { node }: { readonly node: NodeId }): Counts => ({
    ...counts,
    [answer]: { ...counts[answer], [node]: (counts[answer][node] ?? 0) + 1 },
  });

export const funnel = defineChecks<typeof logEvents>().defineMetric<Counts>({
  id: "funnel",
  start: () => ({ booked: {}, refused: {}, refunded: {} }),
  on: { log: { booked: count("booked"), refused: count("refused"), cancelled: count("refunded") } },
  read: () => [],
  figure({ booked, refused, refunded }, world): Illustration<Funnel> {
    const ids = nodeSelectors(SERVICE).names(world).slice(0, MAX_STOPS);
    // Counting backward from the last step leaves out the trips that are still being booked.
    const passed = (i: number): number =>
      ids.slice(i + 1).reduce((sum, id) => sum + (refused[id] ?? 0), booked[ids.at(-1)!] ?? 0);
    const ruined = ids.reduce((sum, id) => sum + (refused[id] ?? 0), 0);
    return {
      type: "illustration",
      name: "saga/funnel",
      title: "Where does each trip end?",
      facts: {
        failureRate: numberOf(world.settings.parameters["failures"]),
        ruinedFraction: ruined && ruined / (ruined + passed(ids.length - 1)),
        stops: ids.map((id, i) => ({
          id,
          booked: passed(i),
          refused: refused[id] ?? 0,
          refunded: refunded[id] ?? 0,
        })),
      },
    };
  },
});

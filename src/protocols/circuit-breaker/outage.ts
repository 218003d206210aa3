/** Records an outage as one client sees it: its breaker's states, and the result of each request. */
import { defineChecks, type Illustration, type Micros, type Request, type Response } from "#sdk";
import { callersIn, serverIn } from "./selectors.ts";
import { REJECTED, type CallerConfig } from "./state.ts";
import type { logEvents } from "./text.ts";

interface Phase {
  readonly state: "closed" | "open" | "halfOpen";
  readonly from: Micros;
}

interface Shopper {
  readonly arrived: Micros;
  readonly result: "served" | "rejected" | "timedOut";
}

interface Notes {
  readonly phases: readonly Phase[];
  readonly shoppers: readonly Shopper[];
  /** When the unanswered requests were sent. Without retries, they end in that order. */
  readonly waiting: readonly Micros[];
  /** When the server froze, and when it resumed. */
  readonly froze: Micros | null;
  readonly resumed: Micros | null;
}

export interface Outage extends Notes {
  readonly openTime: Micros;
  readonly failedTrials: number;
  /** How many shoppers were rejected after the server had resumed. */
  readonly needless: number;
}

const CLIENT = "c1";
/** The lab can run forever, so no list grows beyond this length. */
const MOST = 50;

const added = <T>(list: readonly T[], item: T) => (list.length < MOST ? [...list, item] : list);
const entering =
  (state: Phase["state"]) =>
  (notes: Notes, _: unknown, { node, time }: { node: string; time: Micros }): Notes =>
    node === CLIENT ? { ...notes, phases: added(notes.phases, { state, from: time }) } : notes;

export const outage = defineChecks<typeof logEvents, Request | Response>().defineMetric<Notes>({
  id: "outage",
  current: true,
  start: () => ({
    phases: [{ state: "closed", from: 0 }],
    shoppers: [],
    waiting: [],
    froze: null,
    resumed: null,
  }),
  on: {
    send: {
      Request: (notes, { attempt }, { node, time }) =>
        node === CLIENT && attempt === 1
          ? { ...notes, waiting: added(notes.waiting, time) }
          : notes,
    },
    return(notes, { node, time, data }) {
      if (node !== CLIENT) return notes;
      const { shoppers, waiting } = notes;
      if (data.data?.["reason"] === REJECTED)
        return { ...notes, shoppers: added(shoppers, { arrived: time, result: "rejected" }) };
      const shopper: Shopper = {
        arrived: waiting[0] ?? time,
        result: data.outcome === "ok" ? "served" : "timedOut",
      };
      return { ...notes, shoppers: added(shoppers, shopper), waiting: waiting.slice(1) };
    },
    log: {
      opened: entering("open"),
      tries: entering("halfOpen"),
      "still-failing": entering("open"),
      closed: entering("closed"),
    },
  },
  step(notes, _, world) {
    const isFrozen = serverIn(world).status === "paused";
    if (notes.froze === null) return isFrozen ? { ...notes, froze: world.time } : notes;
    return isFrozen || notes.resumed !== null ? notes : { ...notes, resumed: world.time };
  },
  read: () => [],
  figure: (notes, world): Illustration<Outage> => ({
    type: "illustration",
    name: "circuit-breaker/outage",
    title: "How long should the breaker stay open?",
    facts: {
      ...notes,
      openTime: (callersIn(world)[0]!.spec.config as CallerConfig).sleepWindow,
      failedTrials: notes.phases.filter(
        ({ state }, i) => state === "open" && notes.phases[i - 1]?.state === "halfOpen",
      ).length,
      needless: notes.shoppers.filter(
        ({ arrived, result }) => result === "rejected" && arrived > (notes.resumed ?? Infinity),
      ).length,
    },
  }),
});

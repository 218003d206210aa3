/** What each defence guarantees. Each promise is about one node and its own clock, so none assumes anything of the network. */
import {
  firstEventId,
  defineChecks,
  formatSpan,
  HOLDS,
  nodeSelectors,
  outOfModel,
  violated,
  type QueueContext,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { limitOf, PAGE_THREADS, timeoutOf } from "./settings.ts";
import { pagesIn, type Shop } from "./shop.ts";

const { defineInvariant, defineMonitor } = defineChecks<typeof logEvents>();
const shops = nodeSelectors<Shop>("client");
const services = nodeSelectors<QueueContext>("service");

export const checkoutSurvives = defineInvariant<null>({
  id: "checkout-survives",
  title: "Recommendations never crowd out checkout",
  eli5: "However slow the balloons are, most waiters are there for meals.",
  source: "Nygard 2007, Bulkheads",
  start: () => null,
  on: {
    log: {
      "no-thread"(_, { service }, { id, node }, world) {
        const pages = pagesIn(shops.getContext(shops.one(world))!);
        if (service === "recs" || pages <= PAGE_THREADS) return null;
        return violated({
          eli5: `A hungry guest is sent away, because ${pages} waiters wait for balloons.`,
          expert: `An order is refused because ${pages} threads wait for recs, which no order needs.`,
          nodes: [node, "recs"],
          events: [id],
        });
      },
    },
  },
});

/** Goodput is judged over so many orders. */
const WINDOW = 20;

/** How the latest orders ended. `crowded`: refused while pages held more threads than a bulkhead allows. */
type Ends = readonly Readonly<{ id: number; how: "ok" | "crowded" | "failed" }>[];

/** Goodput is lost while most orders fail. That breaks the promise only if pages have crowded out most of those. */
export const keepsGoodput = defineMonitor<Ends>({
  id: "checkout-goodput",
  title: "Checkout keeps its goodput when recs is slow",
  eli5: `However slow recs is, at least half of the last ${WINDOW} orders succeed.`,
  source: "Nygard 2007, Bulkheads",
  start: () => [],
  on: {
    return(ends, { id, data: { operation, outcome, data } }, world) {
      if (operation.f !== "order") return ends;
      const shop = data?.["reason"] === "no thread" && shops.getContext(shops.one(world));
      const failure = shop && pagesIn(shop) > PAGE_THREADS ? "crowded" : "failed";
      return [...ends.slice(1 - WINDOW), { id, how: outcome === "ok" ? "ok" : failure }];
    },
  },
  check(ends) {
    const lost = ends.filter(({ how }) => how !== "ok");
    if (lost.length <= WINDOW / 2) return HOLDS;
    const { result } = violated({
      eli5: `${lost.length} of the last ${ends.length} hungry guests got no meal.`,
      expert: `${lost.length} of the last ${ends.length} orders did not succeed.`,
      nodes: ["shop"],
      events: lost.map(({ id }) => id),
    });
    if (lost.filter(({ how }) => how === "crowded").length > lost.length / 2) return result;
    return outOfModel(
      result,
      "But checkout itself is overloaded or broken. Nothing was guaranteed.",
    );
  },
});

export const boundedBacklog = defineInvariant<null>({
  id: "bounded-backlog",
  title: "Queues stay bounded",
  eli5: "No pile of slips grows for ever.",
  source: "Beyer et al. 2016, chapter 22",
  start: () => null,
  step(_, step) {
    const now = services.getContext(step.node);
    const before = services.contextBefore(step);
    // A limit that has just been lowered only stops the growth.
    if (!now || !before || now.queue.length <= Math.max(before.queue.length, limitOf(now)))
      return null;
    return violated({
      eli5: `${now.queue.length} slips lie at ${now.id}, and nobody says “no”.`,
      expert: `${now.queue.length} requests wait at ${now.id}, more than ${limitOf(now)}, and it rejects none.`,
      nodes: [now.id],
      events: [firstEventId(step)],
    });
  },
});

export const freshBeforeExpired = defineInvariant<null>({
  id: "fresh-before-expired",
  title: "Expired requests do not go before fresh ones",
  eli5: "Guests who have just come are served before those who left long ago.",
  source: "Maurer 2015, Adaptive LIFO",
  start: () => null,
  step(_, step) {
    const now = services.getContext(step.node);
    const begun = now?.served[0];
    if (!now || begun?.queued === undefined || begun === services.contextBefore(step)?.served[0])
      return null;
    const older = (now.queue.at(-1)?.queued ?? 0) - begun.queued;
    if (older <= timeoutOf(now)) return null;
    return violated({
      eli5: `${now.id} picks up the slip of a guest who has left. A newer one must wait.`,
      expert: `${now.id} begins a request that has waited for longer than the timeout. One that came ${formatSpan(older)} later must wait.`,
      nodes: [now.id],
      events: [firstEventId(step)],
    });
  },
});

/** The guarantee behind each rule. Each involves only one node and its own clock, so none depends on the network. */
import {
  firstEventId,
  defineChecks,
  HOLDS,
  nodeSelectors,
  outOfModel,
  violated,
  checkedUnless,
  notChecked,
  notGuaranteed,
  ruleOn,
  World,
  type QueueContext,
  type CheckResult,
  type StepView,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import { BULKHEAD, bulkheadOf, limitOf, threadsOf, timeoutOf } from "./settings.ts";
import { checkoutFault } from "./progress.ts";
import { pagesIn, type Shop } from "./shop.ts";

const { defineInvariant, defineMonitor } = defineChecks<typeof logEvents>();
const shops = nodeSelectors<Shop>("client");
const services = nodeSelectors<QueueContext>("service");

function pagesNow(world: World): number {
  const shop = shops.getContext(shops.one(world));
  return shop ? pagesIn(shop) : 0;
}

/** Returns how many waiting pages got their threads before the bulkhead was last turned on or resized. */
function inheritedAfter(inherited: number, { events }: StepView, world: World): number {
  const isResized = events.some((event) => {
    const what = event.type === "intervention" ? event.data.what : null;
    if (what?.type === "set") return what.parameter === "bulkhead-size";
    return what?.type === "rule" && what.rule === BULKHEAD;
  });
  if (isResized) return ruleOn(world.settings, BULKHEAD) ? pagesNow(world) : 0;
  return inherited === 0 ? 0 : Math.min(inherited, pagesNow(world));
}

/** Returns whether pages hold more threads than a bulkhead of this size would have let them take. */
const overflowsBulkhead = (inherited: number, world: World): boolean =>
  pagesNow(world) > Math.max(inherited, bulkheadOf(world.settings));

export const checkoutSurvives = defineMonitor<{
  readonly inherited: number;
  readonly result: CheckResult;
}>({
  ...invariantInfo.checkoutSurvives,
  start: () => ({ inherited: 0, result: HOLDS }),
  on: {
    log: {
      "no-thread"(state, { service }, { id, node }, world) {
        const { inherited, result } = state;
        if (service === "recs" || (result !== HOLDS && result.guaranteed !== false)) return state;
        const pages = pagesNow(world);
        const [size, threads] = [bulkheadOf(world.settings), threadsOf(world.settings)];
        const evidence = {
          ...verdicts.crowdedOut(pages),
          nodes: [node, "recs"],
          events: [id],
        };
        if (overflowsBulkhead(inherited, world))
          return { inherited, result: violated(evidence).result };
        if (result !== HOLDS || (pages <= size && pages < threads)) return state;
        const fault =
          size >= threads
            ? `a bulkhead of ${size} leaves none of the shop’s threads for orders`
            : "those page views got their threads before the bulkhead changed";
        return { inherited, result: notGuaranteed(evidence, fault) };
      },
    },
  },
  step(state, step, world) {
    const inherited = inheritedAfter(state.inherited, step, world);
    return inherited === state.inherited ? state : { ...state, inherited };
  },
  check: ({ result }) => result,
});

/** Goodput is checked over this many orders. */
const WINDOW = 20;

/** How the latest orders ended. A `crowded` order was refused while page views held more threads than a bulkhead allows. */
type Ends = readonly Readonly<{ id: number; how: "ok" | "crowded" | "failed" }>[];

/** Goodput is lost while most orders fail. That violates the guarantee only if pages crowded out most of those. */
const goodputMonitor = defineMonitor<{ readonly inherited: number; readonly ends: Ends }>({
  ...invariantInfo.keepsGoodput,
  start: () => ({ inherited: 0, ends: [] }),
  on: {
    return(state, { id, data: { operation, outcome, data } }, world) {
      if (operation.f !== "order") return state;
      const { inherited, ends } = state;
      const isCrowded = data?.["reason"] === "no thread" && overflowsBulkhead(inherited, world);
      const how = outcome === "ok" ? "ok" : isCrowded ? "crowded" : "failed";
      return { inherited, ends: [...ends.slice(1 - WINDOW), { id, how }] };
    },
  },
  step(state, step, world) {
    const inherited = inheritedAfter(state.inherited, step, world);
    return inherited === state.inherited ? state : { ...state, inherited };
  },
  check({ ends }) {
    const lost = ends.filter(({ how }) => how !== "ok");
    if (lost.length === ends.length && lost.length <= WINDOW / 2)
      return notChecked("no order has succeeded yet");
    if (lost.length <= WINDOW / 2) return HOLDS;
    const { result } = violated({
      ...verdicts.goodputLost(lost.length, ends.length),
      nodes: ["shop"],
      events: lost.map(({ id }) => id),
    });
    if (lost.filter(({ how }) => how === "crowded").length > lost.length / 2) return result;
    return outOfModel(
      result,
      "The guarantee doesn’t apply, because checkout itself is broken or overloaded, or the bulkhead leaves it too few threads.",
    );
  },
});

export const keepsGoodput = checkedUnless(goodputMonitor, checkoutFault);

export const boundedBacklog = defineInvariant<null>({
  ...invariantInfo.boundedBacklog,
  start: () => null,
  step(_, step) {
    const now = services.getContext(step.node);
    const before = services.contextBefore(step);
    // A limit that has just been lowered only stops the growth.
    if (!now || !before || now.queue.length <= Math.max(before.queue.length, limitOf(now)))
      return null;
    return violated({
      ...verdicts.overLimit(now.id, now.queue.length, limitOf(now)),
      nodes: [now.id],
      events: [firstEventId(step)],
    });
  },
});

export const freshBeforeExpired = defineInvariant<null>({
  ...invariantInfo.freshBeforeExpired,
  start: () => null,
  step(_, step) {
    const now = services.getContext(step.node);
    const begun = now?.served[0];
    if (!now || begun?.queued === undefined || begun === services.contextBefore(step)?.served[0])
      return null;
    const older = (now.queue.at(-1)?.queued ?? 0) - begun.queued;
    if (older <= timeoutOf(now)) return null;
    return violated({
      ...verdicts.expiredFirst(now.id, older),
      nodes: [now.id],
      events: [firstEventId(step)],
    });
  },
});

/** Sums up how each kind of request is going, so that one customer can stand for all of them. */
import type { Store, Visit } from "../../../../protocols/microservices/pictures.ts";

/** A thread that has waited this long, in simulated µs, is drawn as stuck. */
export const STUCK = 500_000;

/** Returns the latest result of the orders or the page views. An old success doesn't count while newer requests are stuck. */
export function outlookOf(
  {
    recent,
    threads,
    isScored,
    orders,
    failedOrders,
    paidOrders,
    failedPages,
  }: Pick<
    Store,
    "recent" | "threads" | "isScored" | "orders" | "failedOrders" | "paidOrders" | "failedPages"
  >,
  isOrder: boolean,
  time: number,
): Visit["result"] | "waiting" | null {
  const pages = (recent.at(-1)?.serial ?? 0) - orders;
  const isFailing = isOrder ? failedOrders > paidOrders : failedPages > pages / 2;
  // In the final challenge's rush, a few recent successes must not hide that most requests failed.
  if (isScored && isFailing) return "failed";
  const results = recent.filter((visit) => visit.isOrder === isOrder).map((visit) => visit.result);
  const countOf = (kind: Visit["result"]) => results.filter((one) => one === kind).length;
  // In the final challenge's rush, the latest result would flash, so the most common one takes its place.
  const result = (isScored ? results.toSorted((a, b) => countOf(a) - countOf(b)) : results).at(-1);
  const waits = threads.flatMap((call) =>
    call && (call.service !== "recs") === isOrder ? [time - call.began] : [],
  );
  if (!result) return waits.length > 0 ? "waiting" : null;
  return result === "served" && waits.some((wait) => wait > STUCK) ? "waiting" : result;
}

/** What the shop and its services tell. For a child, the waiters of a café fetch meals and balloons. */
import type { LogEvents } from "../../../protocols/notes.ts";
import type { Call } from "../services.ts";

type OfCall = Pick<Call, "service">;

export const logEvents = {
  "no-thread": (shop, { service }: OfCall) => ({
    eli5: "No waiter is free. A guest is sent away.",
    expert: `${shop} has no free thread and refuses ${service === "recs" ? "a page" : "an order"}.`,
    source: "Nygard 2007, Blocked Threads",
  }),
  "bulkhead-full": (shop) => ({
    eli5: "Enough waiters wait for balloons already. No other one may go.",
    expert: `The bulkhead is full, so ${shop} does not call recs for this page.`,
    source: "Nygard 2007, Bulkheads",
  }),
  rejected: (shop, { service }: OfCall) => ({
    eli5: `${service} says: “Sorry, my pile is full.”`,
    expert: `${shop} learns that ${service} has rejected a request because its queue was full.`,
    source: "Beyer et al. 2016, chapter 22",
  }),
  "timed-out": (shop, { service }: OfCall) => ({
    eli5: `A waiter stops waiting for ${service}.`,
    expert: `${shop} gives up a call to ${service}, which is not told.`,
    source: "Nygard 2007, Use Timeouts",
  }),
  "too-late": (shop) => ({
    eli5: "Something is ready, but no waiter waits for it any more.",
    expert: `${shop} discards an answer that it no longer waits for.`,
    weight: "detail",
  }),
  "started-empty": (service) => ({
    eli5: `${service} is back. All its slips are gone.`,
    expert: `${service} has restarted with an empty queue.`,
    weight: "detail",
  }),
} satisfies LogEvents;

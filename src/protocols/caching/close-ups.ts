/** A close-up of how long a hit and a miss take. */
import { defineChecks, MILLISECOND, type Micros } from "#sdk";
import type { CachingMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, CachingMessage>();

/** The durations of the latest read that hit and the latest one that didn't, in simulated µs. */
type Waits = Readonly<Partial<Record<"hit" | "miss", Micros>>>;

/** Compares the latest miss with the latest hit. */
export const waits = defineMetric<Waits>({
  id: "waits",
  current: true,
  start: () => ({}),
  step(before, { events }, { time }) {
    const end = events.find((event) => event.type === "return");
    if (end?.data.operation.f !== "read" || end.data.outcome !== "ok") return before;
    const isHit = events.some((e) => e.type === "deliver" && e.data.message.type === "Hit");
    return { ...before, [isHit ? "hit" : "miss"]: time - end.data.began };
  },
  read: () => [],
  figure: (latest) => ({
    type: "bars",
    title: "How long a read takes",
    direction: "rows",
    max: 120,
    bars: (["miss", "hit"] as const).map((label) => {
      const value = Math.round((latest[label] ?? 0) / MILLISECOND);
      const severity = label === "hit" ? "good" : "warning";
      return value > 0
        ? { label, value, text: `${value} ms`, severity }
        : { label: label === "hit" ? "next" : label, value, text: "?", state: "idle" };
    }),
  }),
});

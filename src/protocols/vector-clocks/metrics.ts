/** Measures what happens to the shopping list. */
import { defineChecks, errorCount } from "#sdk";
import type { logEvents } from "./text.ts";

const countLost = (count: number, { lost }: { readonly lost: readonly string[] }) =>
  count + lost.length;

/** Counts the items that were discarded with a version that was overwritten or only looked old. */
export const lostItems = defineChecks<typeof logEvents>().defineMetric<number>({
  id: "lost-items",
  start: () => 0,
  on: { log: { ignored: countLost, overwritten: countLost } },
  read: (count, { settings }) =>
    settings.parameters["payload"] === "clock"
      ? []
      : [errorCount("lost", "list items lost", count)],
});

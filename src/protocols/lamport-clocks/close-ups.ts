/** A close-up of the order of each process's updates, for the lab. */
import { figureMetric, valueColor, type Card } from "#sdk";
import { compare } from "./clock.ts";
import { formatDollars, inkOf, operationOf, valueAfter } from "./operations.ts";
import { contextOrDisk, processesOf } from "./selectors.ts";
import { WAIT_FOR_ALL } from "./state.ts";

/** The most updates that are listed for one process. */
const MAX_SHOWN = 3;
const PER_ROW = 3;

/** Shows each process's balance and its latest updates in order. Those that it hasn't applied yet are dashed. */
export const updateLists = figureMetric("lists", (world) => {
  const isSorted = world.settings.rules[WAIT_FOR_ALL] !== false;
  const cards = processesOf(world).map((node): Card => {
    const { applied = 0, log = [], queue = [] } = contextOrDisk(node);
    // A long run keeps only its latest updates, which don't add up to the balance.
    const isWhole = applied === log.length;
    const balance = valueAfter(log);
    const fields = [...log, ...queue.slice(0, MAX_SHOWN - 1)].map((update, i) => ({
      label: isSorted ? `${update.ts}, ${update.origin}` : i === 0 && isWhole ? "first" : "then",
      text: operationOf(update),
      epoch: valueColor(inkOf(update)),
      ...(i >= log.length && { state: "open" as const }),
    }));
    return {
      title: node.spec.id,
      value: isWhole ? formatDollars(balance) : `#${applied}`,
      fields: fields.slice(-MAX_SHOWN),
      ...(isWhole && balance !== valueAfter(log.toSorted(compare)) && { severity: "bad" }),
    };
  });
  const isWaiting = processesOf(world).some((node) => contextOrDisk(node).queue?.length);
  return {
    type: "cards",
    title: isSorted
      ? `Updates in order${isWaiting ? " (dashed: not applied yet)" : ""}`
      : "Updates as they arrive",
    rows: Array.from({ length: Math.ceil(cards.length / PER_ROW) }, (_, i) => ({
      cards: cards.slice(i * PER_ROW, (i + 1) * PER_ROW),
    })),
  };
});

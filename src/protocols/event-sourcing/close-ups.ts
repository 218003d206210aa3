/** A close-up of the projection's sum next to the log's, for the lab. */
import { figureMetric, valueColor, type Card, type CardRow, type Token, type World } from "#sdk";
import { balanceOf, formatAmount, formatMoney, inkOf, type AccountEvent } from "./account.ts";
import { STORE, VIEW } from "./messages.ts";
import type { Projected } from "./projection.ts";
import { logOf, projectedIn, projectionMatches, queuedIn } from "./selectors.ts";
import type { Stored } from "./store.ts";

/** The most events in a row of tokens. */
const MAX_TOKENS = 6;

const colorOf = (event: Pick<AccountEvent, "amount">) => ({ epoch: valueColor(inkOf(event)) });

/** Returns whether an event is in the queue or the outbox, or a message that leads there is in flight. */
function isComing(version: number, world: World): boolean {
  const { outbox = [] } = world.node(STORE).disk as Partial<Stored>;
  return (
    [queuedIn(world), outbox].some((events) =>
      events.findLast((event) => event.version === version),
    ) || world.arriving().some(({ type }) => type === "Appended" || type === "Publish")
  );
}

/** Puts the events that the projection has read below the log's. One that it lacks is dashed, and a repeat is struck out. */
export const twoSums = figureMetric("sums", (world) => {
  const log = logOf(world);
  const { offset = 0 } = world.node(VIEW).disk as Partial<Projected>;
  const read = queuedIn(world).slice(Math.max(0, offset - 2 * MAX_TOKENS), offset);
  const last = Math.max(log.length, read.at(-1)?.version ?? 0);
  const versions = Array.from(
    { length: Math.min(last, MAX_TOKENS) },
    (_, i) => Math.max(0, last - MAX_TOKENS) + i + 1,
  );
  const row = (
    title: string,
    events: readonly AccountEvent[],
    sum: number,
    look: Card,
  ): CardRow => {
    const tokens = versions.flatMap((version): Token[] => {
      const copies = events.filter((event) => event.version === version);
      if (copies.length === 0) return [{ text: " ? ", state: "open" }];
      return copies.map(({ amount }, i) => ({
        text: formatAmount(amount),
        ...colorOf({ amount }),
        ...(i > 0 && { state: "gone" }),
      }));
    });
    return {
      cards: [
        { title, tokens },
        { value: formatMoney(sum), link: { sign: "=" }, ...look },
      ],
    };
  };
  const { balance, version } = projectedIn(world);
  const verdict: Card = !projectionMatches(world)
    ? { severity: "bad", stamp: "wrong" }
    : version < log.length
      ? { severity: "warning", stamp: isComing(version + 1, world) ? "behind" : "stuck" }
      : { severity: "good" };
  return {
    type: "cards",
    title: "Do they agree?",
    rows: [
      row(STORE, log.slice(-MAX_TOKENS), balanceOf(log), {}),
      row(VIEW, read, balance, verdict),
    ],
  };
});

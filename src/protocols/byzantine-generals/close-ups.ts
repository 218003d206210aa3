/** A close-up of what it costs to tolerate more traitors. */
import { figureMetric, type Illustration } from "#sdk";
import { messagesOf } from "./counts.ts";
import { loyalIn } from "./figures.ts";

export interface Cost {
  /** How many messages each round takes. */
  readonly rounds: readonly number[];
}

/** Counts the messages of OM(2). The picture has room for seven generals. */
export const cost = figureMetric("cost", (world): Illustration<Cost> | null => {
  const { length } = world.nodes;
  if (loyalIn(world)[0]?.depth !== 2 || length > 7) return null;
  const rounds = [0, 1, 2].map(
    (m) => messagesOf(length, m) - (m > 0 ? messagesOf(length, m - 1) : 0),
  );
  return {
    type: "illustration",
    name: "byzantine-generals/mail",
    title: "Messages for one order",
    facts: { rounds },
  };
});

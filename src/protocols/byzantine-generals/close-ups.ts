/** A close-up of what it costs to tolerate more traitors. */
import { figureMetric, plural, numeral } from "#sdk";
import { messagesOf } from "./counts.ts";
import { loyalIn } from "./figures.ts";

/** Shows the messages that OM(m) sends with the fewest generals that it needs, and highlights this run's m. */
export const cost = figureMetric("cost", (world) => {
  const bars = [1, 2, 3].map((m) => {
    const value = messagesOf(3 * m + 1, m);
    const label = `${plural(m, "{n} traitor", "{n} traitors")}\n${3 * m + 1} generals\n${m + 1} rounds`;
    return {
      label,
      value,
      text: numeral(value),
      tone: m === loyalIn(world)[0]?.depth ? "leader" : "follower",
    } as const;
  });
  return {
    type: "bars",
    title: "Messages for one order",
    direction: "columns",
    max: bars.at(-1)!.value,
    bars,
  };
});

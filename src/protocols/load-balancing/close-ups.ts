/** Close-ups of the balancer's latest choice, and of the queues that its choices have produced. */
import { liveFigure, plural, queueView, type Card } from "#sdk";
import { balancerOf, queueAt, serversIn } from "./selectors.ts";
import { FULL_QUEUE, serverName } from "./view.ts";

/** The most servers that a close-up has room for. */
const MAX_SHOWN = 5;
/** The number of requests at a server that fills the bar chart. */
const LONG_QUEUE = 16;

/** Shows which servers the balancer looked at for its latest request, their counts at the time, and its pick. */
export const latestChoice = liveFigure("choice", (world) => {
  const choice = balancerOf(world)?.latestChoice;
  if (!choice || choice.counts.length > MAX_SHOWN) return null;
  const { id, index, compared, counts } = choice;
  const request = queueView.shortId(id);
  const cards = counts.map((count, i): Card => ({
    title: serverName(i),
    tone: "follower",
    ...(compared.includes(i)
      ? { emblem: "eyes", value: String(count) }
      : { value: "?", state: "idle" }),
    ...(i === index && {
      state: "current",
      severity: "good",
      stamp: "picked",
    }),
  }));
  const looked = new Set(compared).size;
  return {
    type: "cards",
    title: `Where does request ${request} go?`,
    rows: [{ cards }],
    below: `The balancer checked ${looked === 0 ? "no counts" : plural(looked, "{n} count", "{n} counts")}.`,
  };
});

/** Shows the number of requests at each server, on a fixed scale. */
export const queueBars = liveFigure("lines", (world) => {
  const lengths = serversIn(world).slice(0, MAX_SHOWN).map(queueAt);
  return {
    type: "bars",
    title: "Requests at each server",
    direction: "columns",
    max: LONG_QUEUE,
    bars: lengths.map((value, i) => ({
      label: serverName(i),
      value,
      text: String(value),
      severity: value > FULL_QUEUE + 1 ? "bad" : "good",
    })),
  };
});

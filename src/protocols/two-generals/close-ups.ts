/** A close-up of what each message lets its receiver know. */
import { figureMetric, nodeSelectors, type Card, type Token } from "#sdk";
import { GENERAL, type General, type Letter } from "./machine.ts";

const generals = nodeSelectors<General>(GENERAL);

const nameOf = (number: number): string => (number === 0 ? "plan" : `ack ${number}`);
/** Returns the index of the general who receives the message with this number. */
const receiverOf = (number: number): number => (number % 2 === 0 ? 1 : 0);

/** The most messages that the ladder has room for, and the most lines on each one's card. */
const MAX_RUNGS = 3;

/** Shows the level of knowledge that each of tonight's last few messages adds. */
export const ladder = figureMetric("ladder", (world) => {
  const ids = generals.names(world);
  const known = generals
    .contexts(world)
    .map((general) => (general.last === null ? (general.lastNight ?? general) : general));
  const night = Math.max(...known.map((one) => one.night));
  const tonight = known.filter((one) => one.night === night);
  const last = Math.max(-1, ...tonight.map((one) => one.last ?? -1));
  if (last < 0) return null;
  const received = Math.max(...tonight.map((one) => one.received));
  const isComing = [...world.packets.values()].some(
    ({ message }) => (message as Letter).number === received + 1,
  );
  const cards = Array.from({ length: last + 1 }, (_, number): Card => {
    const isKnown = number <= received;
    const tokens = Array.from({ length: Math.min(number + 1, MAX_RUNGS) }, (__, depth): Token => {
      if (depth === MAX_RUNGS - 1 && number > depth) return { text: `${number + 1 - depth} more` };
      const knower = receiverOf(number - depth);
      return {
        text: `${ids[knower]} knows${depth < number ? "…" : ""}`,
        epoch: knower + 1,
        ...(!isKnown && { state: "open" }),
      };
    });
    const card = { title: nameOf(number), tokens, tokensPerLine: 1 };
    if (isKnown) return { ...card, severity: "good", stamp: "true" };
    return number === received + 1 && !isComing
      ? { ...card, severity: "bad", stamp: "lost" }
      : { ...card, state: "open", stamp: "not yet" };
  });
  return {
    type: "cards",
    title: "Who knows the plan? Who knows that?",
    rows: [{ cards: cards.slice(-MAX_RUNGS) }],
  };
});

/** Close-ups of what each message lets its receiver know, and of the chain of nights in the impossibility proof. */
import { figureMetric, nodeSelectors, type Card, type Cards, type Token, type World } from "#sdk";
import { GENERAL, type General, type Letter } from "./machine.ts";
import { lastNights, type Night } from "./metrics.ts";

const generals = nodeSelectors<General>(GENERAL);

const nameOf = (number: number): string => (number === 0 ? "plan" : `ack ${number}`);
/** Returns the index of the general who receives the message with this number. */
const receiverOf = (number: number): number => (number % 2 === 0 ? 1 : 0);

/** The most messages that the ladder has room for, and the most lines on each one's card. */
const MAX_RUNGS = 3;

/** The endless levels that no message brings. */
const BEYOND: Card = { title: "and so on", value: "∞", state: "open", stamp: "never" };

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
        text: `${ids[knower]} knows`,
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
    rows: [{ cards: [...cards.slice(-MAX_RUNGS), BEYOND] }],
  };
});

/** Returns the number of the last message that a general received, or a negative number if there was none. */
const lastHeard = ({ received }: Night, general: number): number =>
  receiverOf(Math.abs(received)) === general ? received : received - 1;

/**
 * Draws what each general received on each night. With `isProof`, it also marks the nights that look the same to a
 * general, and the attacks that this forces on a protocol that never leaves one of them alone.
 */
function drawNights(nights: readonly Night[], world: World, isProof: boolean): Cards {
  const isSame = (i: number, general: number): boolean =>
    i > 0 &&
    Math.max(-1, lastHeard(nights[i]!, general)) ===
      Math.max(-1, lastHeard(nights[i - 1]!, general));
  const isForced = (i: number): boolean =>
    nights[i]!.received === nights[i]!.last || ((isSame(i, 0) || isSame(i, 1)) && isForced(i - 1));
  const rows = generals.names(world).map((label, general) => ({
    label,
    cards: nights.map((night, i): Card => {
      const heard = lastHeard(night, general);
      const isAbsurd = night.received < 0 && general === 1;
      return {
        title: `Night ${night.night}`,
        tokens: [heard < 0 ? { text: "none" } : { text: nameOf(heard), epoch: heard + 1 }],
        ...(heard >= 0 && { epoch: heard + 1 }),
        ...(isProof && isSame(i, general) && { link: { sign: "=" } }),
        ...(isProof &&
          isForced(i) && {
            emblem: "crossed-swords",
            severity: isAbsurd ? "bad" : "good",
            stamp: isAbsurd ? "absurd" : "attack",
          }),
      };
    }),
  }));
  const title = isProof ? "What a perfect protocol must do" : "The last message that each received";
  return { type: "cards", title, rows };
}

/** The number of nights that the proof takes with two acknowledgments. */
const NIGHTS = 4;

export const views = lastNights("nights", NIGHTS, (all, world) => drawNights(all, world, false));
export const proof = lastNights("proof", NIGHTS, (all, world) => drawNights(all, world, true));

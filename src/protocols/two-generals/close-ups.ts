/** Close-ups of what each message lets its receiver know, and of the chain of nights in the impossibility proof. */
import {
  defineChecks,
  figureMetric,
  nodeSelectors,
  type Card,
  type Cards,
  type Token,
  type World,
} from "#sdk";
import { GENERAL, type General, type Letter } from "./machine.ts";
import { lastNights, type Night } from "./metrics.ts";

const generals = nodeSelectors<General>(GENERAL);

const nameOf = (number: number): string => (number === 0 ? "plan" : `ack ${number}`);
/** Returns the index of the general who receives the message with this number. */
const receiverOf = (number: number): number => (number % 2 === 0 ? 1 : 0);

/** The most messages that the ladder has room for, and the most lines on each one's card. */
const MAX_RUNGS = 3;

/** The endless levels that no message brings. */
const BEYOND: Card = { title: "the rest", value: "∞", state: "open", stamp: "never" };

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
  const isOver = generals.contexts(world).every((general) => general.last === null);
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
    rows: [{ cards: [...cards.slice(-MAX_RUNGS), ...(isOver ? [BEYOND] : [])] }],
  };
});

/** Returns the number of the last message that a general received, or a negative number if there was none. */
const lastHeard = ({ received }: Night, general: number): number =>
  receiverOf(Math.abs(received)) === general ? received : received - 1;

/**
 * Draws what each general received on each night. For the first `proven` nights, it also marks those that look the same
 * to a general, and the attacks that this forces on a protocol that never leaves one of them alone.
 */
function drawNights(nights: readonly Night[], world: World, proven: number): Cards {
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
      // The plan is orange and the first acknowledgment is blue, as they are in flight.
      const epoch = heard < 2 ? 2 - heard : heard + 1;
      const isProof = i < proven;
      const reason = i === 0 ? "attacks" : isSame(i, general) ? "can’t tell" : "must join";
      return {
        title: `Night ${night.night}`,
        tokens: [heard < 0 ? { text: "none" } : { text: nameOf(heard), epoch }],
        ...(heard >= 0 && { epoch }),
        ...(isProof && isSame(i, general) && { link: { sign: "=" } }),
        ...(isProof &&
          isForced(i) && {
            emblem: "crossed-swords",
            severity: "plain",
            stamp: reason,
            ...(i === proven - 1 && { state: "current" }),
          }),
      };
    }),
  }));
  const title =
    proven > 0 ? "What a perfect protocol must do" : "The last message that each received";
  return { type: "cards", title, rows };
}

/** The number of nights that the proof takes with two acknowledgments. */
const NIGHTS = 4;

export const views = lastNights("nights", NIGHTS, (all, world) => drawNights(all, world, 0));

/** The proof, one night further each time: `proof-2`, `proof-3`, and `proof-4`. */
export const proofSteps = [2, 3, NIGHTS].map((proven) =>
  lastNights(`proof-${proven}`, NIGHTS, (all, world) => drawNights(all, world, proven)),
);

/** The proof's last step: to the second general, a lost plan looks like a night with no plan at all. */
export const contradiction = figureMetric("contradiction", (world) => {
  const [planner, other] = generals.names(world) as [string, string];
  const [lost, off] = [{ title: `Night ${NIGHTS}` }, { title: "A night off" }];
  const attacks = { emblem: "crossed-swords", stamp: "attacks" };
  const tokens = [{ text: "got nothing" }];
  const alone: Card = { emblem: "skull", severity: "bad", stamp: "attacks alone" };
  return {
    type: "cards",
    title: "What a perfect protocol must do",
    rows: [
      {
        label: planner,
        cards: [
          { ...lost, ...attacks, tokens: [{ text: "sent a plan", epoch: 2 }] },
          { ...off, emblem: "tent", tokens: [{ text: "has no plan" }], stamp: "in camp" },
        ],
      },
      {
        label: other,
        cards: [
          { ...lost, ...attacks, tokens },
          { ...off, ...alone, tokens, link: { sign: "=" } },
        ],
      },
    ],
  };
});

/** The copies of one message that were sent, and how many of them have arrived. */
interface Crowd extends Pick<Letter, "night" | "number"> {
  readonly sent: number;
  readonly arrived: number;
}

const isCopyOf = (crowd: Crowd, { night, number }: Letter): boolean =>
  crowd.night === night && crowd.number === number;

/** Draws a runner for each copy of the last two messages, and a skull for each copy that was lost. */
export const messengers = defineChecks().defineMetric<readonly Crowd[]>({
  id: "messengers",
  current: true,
  start: () => [],
  on: {
    send(crowds, { data }) {
      const letter = data.message as Letter;
      const last = crowds.at(-1);
      return last && isCopyOf(last, letter)
        ? crowds.with(-1, { ...last, sent: last.sent + 1 })
        : [
            ...crowds.slice(-1),
            { night: letter.night, number: letter.number, sent: 1, arrived: 0 },
          ];
    },
    deliver: (crowds, { data }) =>
      crowds.map((crowd) =>
        isCopyOf(crowd, data.message as Letter) ? { ...crowd, arrived: crowd.arrived + 1 } : crowd,
      ),
  },
  read: () => [],
  figure(crowds, { packets }) {
    const letters = [...packets.values()].map(({ message }) => message as Letter);
    const cards = [0, 1].map((i): Card => {
      const crowd = crowds[i];
      if (!crowd) return { title: nameOf(i), value: "?", state: "open" };
      const safe = crowd.arrived + letters.filter((letter) => isCopyOf(crowd, letter)).length;
      return {
        title: nameOf(crowd.number),
        tokens: Array.from({ length: crowd.sent }, (_, copy): Token =>
          copy < safe ? { emblem: "person-running" } : { emblem: "skull", severity: "bad" },
        ),
        tokensPerLine: 5,
        stamp: safe < crowd.sent ? `${crowd.sent - safe} captured` : `${crowd.sent} sent`,
        ...(safe === 0 && { severity: "bad" }),
      };
    });
    return { type: "cards", title: "Only one has to get through", rows: [{ cards }] };
  },
});
